package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.Change;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.feed.FeedMessage;
import dev.ordinal.client.internal.feed.StreamGapException;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.StateRows;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a mirror: it applies the messages of a subscription to a view. It has no
 * threads and does no I/O.
 */
public final class MirrorState {
  /*
   * Gap detection. Records arrive in ascending order, but those without changes under the prefixes
   * are omitted, so order IDs alone cannot show a gap. Instead, each change names the order ID of
   * its key's previous version. If the mirror has another one, it missed a change and reloads.
   */

  private final MirrorScope scope;
  private final Duration delay;
  private final boolean keysOnly;
  private MirrorView view;
  private boolean loaded;
  private @Nullable Loading loading;

  public MirrorState(MirrorScope scope, Duration delay, boolean keysOnly) {
    this.keysOnly = keysOnly;
    this.scope = scope;
    this.delay = delay;
    this.view = MirrorView.empty(scope);
  }

  /** Rows that arrive before the state is complete. */
  private record Loading(OrderId order, RowTree rows) {}

  public MirrorView view() {
    return view;
  }

  boolean hasOnlyKeys() {
    return keysOnly;
  }

  public boolean isLoaded() {
    return loaded;
  }

  /** The request that resumes after the view, or loads everything. */
  public SubscribeRequest next() {
    loading = null;
    SubscribeRequest.Builder request =
        SubscribeRequest.newBuilder()
            .addAllPrefixes(RowCodec.bytes(scope.prefixes()))
            .setBatchMillis((int) delay.toMillis());
    if (keysOnly) {
      request.setKeysOnly(true);
    }
    Key excluded = scope.excluded();
    if (excluded != null) {
      request.setExcludedPrefix(Internals.bytes(excluded));
    }
    return loaded
        ? request.setAfterOrder(view.order().value()).setHistory(view.history().value()).build()
        : request.setInitialState(true).build();
  }

  /** Forces a reload. The old view stays until that is complete. */
  void reload() {
    loaded = false;
    loading = null;
  }

  /**
   * Applies one message, and returns the resulting events.
   *
   * @throws StreamGapException if it does not continue the previous messages; the state is
   *     unchanged
   */
  public List<MirrorEvent> accept(FeedMessage message) throws StreamGapException {
    SubscribeReply reply = message.reply();
    HistoryId history = reply.hasHistory() ? new HistoryId(reply.getHistory()) : view.history();
    if (loaded && !history.equals(view.history())) {
      throw StreamGapException.historyChanged(view.history(), history);
    }
    return switch (reply.getKindCase()) {
      case STATE -> load(history, reply.getState());
      case RECORDS -> apply(message.records());
      case PROGRESS -> progress(OrderId.of(reply.getProgress().getOrder()));
      case SNAPSHOT_REQUIRED ->
          throw StreamGapException.trimmed(view.order(), reply.getSnapshotRequired());
      case POOLS, HEARTBEAT, KIND_NOT_SET -> List.of();
    };
  }

  private List<MirrorEvent> load(HistoryId history, StateRows state) throws StreamGapException {
    if (loaded) {
      throw new StreamGapException("rows came where records were expected");
    }
    OrderId order = OrderId.of(state.getOrder());
    if (history.equals(view.history()) && order.isBefore(view.order())) {
      throw new StreamGapException(
          "the rows are at order ID %s, and %s was seen before".formatted(order, view.order()));
    }
    Loading before = loading == null ? new Loading(order, RowTree.EMPTY) : loading;
    if (!before.order().equals(order)) {
      throw new StreamGapException(
          "rows at two order IDs, %s and %s".formatted(before.order(), order));
    }
    RowTree rows = before.rows().with(state.getRowsList().stream().map(RowCodec::row).toList());
    if (!state.getLast()) {
      loading = new Loading(order, rows);
      return List.of();
    }
    loading = null;
    loaded = true;
    view = new MirrorView(scope, history, order, rows);
    return List.of(new MirrorEvent.Loaded(view));
  }

  private List<MirrorEvent> apply(List<JournalRecord> records) throws StreamGapException {
    checkLoaded("records");
    List<MirrorEvent> events = new ArrayList<>(records.size());
    MirrorView next = view;
    for (JournalRecord record : records) {
      OrderId order = record.order();
      if (order.compareTo(next.order()) <= 0) {
        throw new StreamGapException(
            "record %s came after order ID %s".formatted(order, next.order()));
      }
      List<Change> changes = record.changes();

      next =
          new MirrorView(
              scope, next.history(), order, next.rows().with(new RecordEdits(order, changes)));
      events.add(new MirrorEvent.Changed(next, record.labels(), changes));
    }
    view = next;
    return events;
  }

  private record RecordEdits(OrderId order, List<Change> changes) implements RowTree.Edits {
    @Override
    public int count() {
      return changes.size();
    }

    @Override
    public Key key(int index) {
      return changes.get(index).key();
    }

    @Override
    public @Nullable Row apply(int index, @Nullable Row present) throws StreamGapException {
      Change change = changes.get(index);
      OrderId prior = change.priorOrder();
      OrderId here = present == null ? OrderId.NONE : present.modifiedAt();
      if (!prior.equals(here)) {
        throw new StreamGapException(
            "record %s changes %s as of %s, and it is as of %s here"
                .formatted(order, change.key(), prior, here));
      }
      return change.row();
    }
  }

  private List<MirrorEvent> progress(OrderId order) throws StreamGapException {
    checkLoaded("a progress mark");
    if (order.isBefore(view.order())) {
      throw new StreamGapException(
          "a progress mark at %s came after order ID %s".formatted(order, view.order()));
    }
    view = new MirrorView(scope, view.history(), order, view.rows());
    return List.of();
  }

  private void checkLoaded(String what) throws StreamGapException {
    if (!loaded) {
      throw new StreamGapException(what + " came before the rows were complete");
    }
  }
}
