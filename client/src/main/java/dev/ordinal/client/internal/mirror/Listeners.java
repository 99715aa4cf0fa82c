package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.Mirror;
import dev.ordinal.client.internal.feed.Feed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The listeners for one kind of a mirror's events. Confined to the feed's thread. */
final class Listeners<E> {
  private final Feed feed;
  private final List<Listener> active = new ArrayList<>();

  Listeners(Feed feed) {
    this.feed = feed;
  }

  /** A listener that gets no events until it is started. May be called on any thread. */
  Listener create(Consumer<E> consumer) {
    return new Listener(consumer);
  }

  /** Calls each listener that is still open at its turn. */
  void tell(E event) {
    for (Listener listener : active) {
      if (!listener.closed && !feed.isClosed()) {
        listener.tell(event);
      }
    }
  }

  /** One registration. Any thread may close it. */
  final class Listener implements Mirror.Registration {
    private final Consumer<E> consumer;
    private volatile boolean closed;

    private Listener(Consumer<E> consumer) {
      this.consumer = consumer;
    }

    void start() {
      active.add(this);
    }

    void tell(E event) {
      feed.callbacks()
          .run(
              () -> consumer.accept(event),
              "a mirror's listener failed; it is called again with the next event");
    }

    @Override
    public void close() {
      closed = true;
      feed.run(() -> active.remove(this));
    }
  }
}
