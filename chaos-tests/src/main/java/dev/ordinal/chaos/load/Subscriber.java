package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Subscription;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows the journal from its beginning, perhaps now through one client and now through another,
 * and so through different replicas: each time it goes on where it stopped.
 */
final class Subscriber {
  /** In the place of a prefix. */
  static final String EVERYTHING = "";

  private static final long STAY_MILLIS_MAX = 4_000;
  private static final long SILENCE_MINUTES_MAX = 2;

  private final int number;
  private final String prefix;
  private final List<OrdinalClient> doors;
  private final CompletableFuture<Boolean> complete = new CompletableFuture<>();
  private @Nullable Subscription subscription;

  /** Whom to listen to; null: to nobody. Guarded by this, as is what follows. */
  private @Nullable Delivery present;

  private final List<JournalEntry> entries = new ArrayList<>();
  private long knownThrough;
  private long goal = Long.MAX_VALUE;

  /**
   * @param prefix of the keys that it wants to hear of
   * @param doors clients that it may follow the journal through
   */
  Subscriber(int number, String prefix, List<OrdinalClient> doors) {
    this.number = number;
    this.prefix = prefix;
    this.doors = doors;
  }

  /** Follows until the end of the run; who is {@code restless} leaves every few seconds. */
  void follow(LoadContext context, Chance chance, boolean restless) throws InterruptedException {
    do {
      if (restless || !isConnected()) {
        connect(chance.pick(doors));
      }
    } while (context.rest(chance, STAY_MILLIS_MAX));
  }

  private synchronized boolean isConnected() {
    return present != null;
  }

  private void connect(OrdinalClient door) {
    leave();
    Delivery next = new Delivery();
    subscription =
        door.subscribe(
            begin(next), prefix.equals(EVERYTHING) ? List.of() : List.of(Key.of(prefix)), next);
  }

  /** Returns where {@code next} has to begin. */
  private synchronized OrderId begin(Delivery next) {
    present = next;
    return OrderId.of(knownThrough);
  }

  private void leave() {
    if (subscription != null) {
      subscription.close();
    }
  }

  /**
   * Waits until it was told everything through {@code last}, and returns that.
   *
   * @throws IllegalStateException if it has to wait for minutes
   */
  Heard finish(long last) {
    if (!isConnected()) {
      connect(doors.getFirst());
    }
    seek(last);
    boolean told = complete.completeOnTimeout(false, SILENCE_MINUTES_MAX, TimeUnit.MINUTES).join();
    leave();
    return heard(told);
  }

  private synchronized void seek(long last) {
    goal = last;
    know(knownThrough);
  }

  private synchronized Heard heard(boolean all) {
    if (!all) {
      throw new IllegalStateException(
          "after %d minutes subscriber %d was told everything through %d, not %d"
              .formatted(SILENCE_MINUTES_MAX, number, knownThrough, goal));
    }
    present = null;
    Range range = prefix.equals(EVERYTHING) ? Workload.KEYS : Range.under(prefix);
    return new Heard(number, List.of(range), 0, entries, knownThrough);
  }

  private synchronized void know(long order) {
    knownThrough = order;
    if (order >= goal) {
      complete.complete(true);
    }
  }

  /** One subscription. What it says after it was left is not heard: another one says it too. */
  private final class Delivery implements Subscription.Handler {
    @Override
    public void accept(JournalRecord record) {
      synchronized (Subscriber.this) {
        if (present == this) {
          entries.add(ClientTerms.entry(record).within(List.of(Workload.KEYS)));
          know(record.order().value());
        }
      }
    }

    @Override
    public void onProgress(OrderId order) {
      synchronized (Subscriber.this) {
        if (present == this) {
          know(order.value());
        }
      }
    }

    @Override
    public void onEnd(OrdinalException cause) {
      synchronized (Subscriber.this) {
        if (present == this) {
          present = null;
        }
      }
    }
  }
}
