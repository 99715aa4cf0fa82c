package dev.ordinal.server.etcd.watch;

import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import dev.ordinal.server.etcd.watch.plan.WatchSet;
import java.util.List;
import java.util.OptionalLong;

/** Feeds a {@link WatchSet} from one subscription, which all streams share. For one thread. */
final class FollowedJournal implements AutoCloseable {
  private static final Selection ETCD_KEYS = new Selection(List.of(EtcdKeys.ALL));

  /** The most batches of records between two rounds of sending. */
  private static final int BATCHES_MAX = 4;

  private final StoreApi store;
  private final Runnable wake;
  private final JournalEvents events;
  private final WatchSet<Event> watches;
  private Subscription subscription;

  /** {@code wake} runs when there are new records after {@link #poll} has returned false. */
  FollowedJournal(StoreApi store, long messageBytesMax, Runnable wake) {
    this.store = store;
    this.wake = wake;
    this.events = new JournalEvents(store, messageBytesMax);
    this.watches = new WatchSet<>(events, 0);
    this.subscription = subscribe();
  }

  private Subscription subscribe() {
    while (true) {
      watches.skip(store.lastOrder());
      try {
        return store.subscribe(ETCD_KEYS, OptionalLong.of(watches.revision()), wake);
      } catch (NotRetained overtaken) {
        // The floor passed that order ID a moment ago, so there is a later one.
      }
    }
  }

  WatchSet<Event> watches() {
    return watches;
  }

  /** Passes new records to the watches. Returns whether more may be waiting. */
  boolean poll() {
    for (int i = 0; i < BATCHES_MAX; i++) {
      switch (subscription.next()) {
        case null -> {
          return false;
        }
        case FeedEvent.Records(var records) -> records.forEach(watches::add);
        case FeedEvent.Progress(long order) -> watches.advance(order);
        case FeedEvent.SnapshotRequired _ -> {
          subscription.close();
          subscription = subscribe();
        }
        case FeedEvent.State _ -> throw new IllegalStateException("no state was asked for");
      }
    }
    return true;
  }

  /**
   * Lets garbage collection take what no watch needs, if none is owed less than {@code oldestDue}.
   */
  void release(long oldestDue) {
    events.keepAfter(Math.min(oldestDue - 1, watches.revision()));
  }

  @Override
  public void close() {
    subscription.close();
    events.close();
  }
}
