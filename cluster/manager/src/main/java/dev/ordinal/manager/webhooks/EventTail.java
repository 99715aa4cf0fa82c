package dev.ordinal.manager.webhooks;

import dev.ordinal.client.Subscription;
import dev.ordinal.manager.api.EventLines;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.catalog.TransitionFollower;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Returns the events after an order ID in batches. It buffers a few; the rest stays in the store.
 */
public final class EventTail implements TransitionFollower, AutoCloseable {
  /** Transactions; each may have many events. */
  private static final int WAITING_MAX = 100;

  /** A batch with this many events gets no further transaction. */
  private static final int BATCH_EVENTS = 100;

  private final BlockingQueue<Step> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final EventLines lines;
  private final Subscription subscription;
  private volatile boolean closed;

  /** Begins to follow the store. */
  public EventTail(ClusterStore store, EventLines lines, long after) {
    this.lines = lines;
    this.subscription = store.follow(after, this);
  }

  /** What the subscription has delivered. */
  sealed interface Step permits Batch, Ended {}

  record Ended(RuntimeException why) implements Step {}

  @Override
  public void committed(Transition transition) {
    add(
        new Batch(
            transition.changed().order(),
            lines.of(transition, _ -> true, new Moment(System.currentTimeMillis()))));
  }

  @Override
  public void passed(long order) {
    add(new Batch(order, List.of()));
  }

  @Override
  public void ended(RuntimeException why) {
    add(new Ended(why));
  }

  private void add(Step step) {
    if (closed) {
      return;
    }
    try {
      waiting.put(step);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for the next batch; empty if there is none within {@code nanos}.
   *
   * @throws RuntimeException the reason why the events cannot be followed
   */
  public Optional<Batch> next(long nanos) throws InterruptedException {
    Step first = waiting.poll(nanos, TimeUnit.NANOSECONDS);
    return switch (first) {
      case null -> Optional.empty();
      case Ended(RuntimeException why) -> throw why;
      case Batch told -> Optional.of(gather(told));
    };
  }

  /** Adds the events that are already waiting. */
  private Batch gather(Batch first) {
    List<String> events = new ArrayList<>(first.events());
    long through = first.through();
    while (events.size() < BATCH_EVENTS && waiting.peek() instanceof Batch next) {
      waiting.remove();
      events.addAll(next.events());
      through = next.through();
    }
    return new Batch(through, events);
  }

  /** Also releases a thread that waits to add an event. */
  @Override
  public void close() {
    closed = true;
    subscription.close();
    waiting.clear();
  }
}
