package dev.ordinal.server.etcd.service;

import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdCall;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Lets one call wait for changes of keys. Its state belongs to the call's event loop. */
final class ChangeWait {
  private final StoreApi store;
  private final EtcdCall<?> call;
  private @Nullable Subscription subscription;
  private boolean ended;

  ChangeWait(StoreApi store, EtcdCall<?> call) {
    this.store = store;
    this.call = call;
    call.onEnd(() -> call.later(this::end));
  }

  /**
   * Passes {@code changed} the revision of the first change of {@code keys} after {@code revision},
   * or the latest revision if those changes are no longer retained.
   */
  void await(KeyRange keys, long revision, LongConsumer changed) {
    call.later(() -> subscribe(new Selection(List.of(keys)), revision, changed));
  }

  private void subscribe(Selection selection, long revision, LongConsumer changed) {
    if (ended) {
      return;
    }
    try {
      subscription = store.subscribe(selection, OptionalLong.of(revision), () -> wake(changed));
    } catch (NotRetained gone) {
      changed.accept(store.lastOrder());
      return;
    }
    poll(changed);
  }

  private void wake(LongConsumer changed) {
    call.later(() -> poll(changed));
  }

  private void poll(LongConsumer changed) {
    switch (subscription == null ? null : subscription.next()) {
      case null -> {}
      case FeedEvent.Progress _, FeedEvent.State _ -> wake(changed);
      case FeedEvent.Records(List<JournalRecord> records) -> {
        unsubscribe();
        changed.accept(records.getFirst().order());
      }
      case FeedEvent.SnapshotRequired(_, long lastOrder) -> {
        unsubscribe();
        changed.accept(lastOrder);
      }
    }
  }

  private void unsubscribe() {
    if (subscription != null) {
      subscription.close();
      subscription = null;
    }
  }

  private void end() {
    ended = true;
    unsubscribe();
  }
}
