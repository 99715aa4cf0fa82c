package dev.ordinal.journal.feed;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's cursor in the journal. Not thread-safe. Its owner calls {@link #next} whenever it
 * can send more. After a null result it waits until it is woken.
 *
 * <p>Invariant: all selected changes through {@code cursor} have been delivered, and the subscriber
 * knows this through {@code reported}. {@code reported ≤ cursor ≤} the feed's head.
 */
public final class Subscription implements AutoCloseable {
  private static final PageLimit STATE_PAGE = new PageLimit(4_096, 1L << 20);
  private static final long RECORDS_BYTES_MAX = 1L << 20;

  /** The most records that one {@link #next} examines, so that subscribers share threads fairly. */
  private static final int LOOKED_AT_MAX = 4_096;

  private static final int FETCHED_MAX = 256;

  /** The cursor before the snapshot is taken. It does not delay garbage collection. */
  private static final long NOWHERE = Long.MAX_VALUE;

  private final Feed feed;
  private final Selection selection;
  private final Runnable wake;

  /** Set while the owner waits to be woken. */
  private final AtomicBoolean idle = new AtomicBoolean();

  /** Garbage collection reads it from another thread, see {@link Feed#lowestPin}. */
  private volatile long cursor;

  private long reported;

  /** The first filter of the tail that includes the selection. None does after {@link #close}. */
  private volatile long firstFilter = Long.MAX_VALUE;

  /** The same for all subscriptions with an equal selection. */
  private long selectionId;

  /** The cursor never passes this order ID. */
  private long through = Long.MAX_VALUE;

  /** The size of the selected part of the last record. It predicts the next ones. */
  private long lastBytes = RECORDS_BYTES_MAX;

  private boolean hasBacklog;

  /** Whether the next record was garbage collected. */
  private boolean lost;

  /** The range of the selection whose rows come next; past the last one, the state is complete. */
  private int range;

  private @Nullable Key resumeAt;

  private Subscription(Feed feed, Selection selection, Runnable wake, long afterOrder, int range) {
    this.feed = feed;
    this.selection = selection;
    this.wake = wake;
    this.cursor = afterOrder;
    this.reported = afterOrder;
    this.range = range;
  }

  /** One that begins with the record after {@code afterOrder}. */
  static Subscription after(long afterOrder, Feed feed, Selection selection, Runnable wake) {
    return new Subscription(feed, selection, wake, afterOrder, selection.ranges().size());
  }

  /** A subscription that begins with a snapshot, taken at the first {@link #next}. */
  static Subscription withState(Feed feed, Selection selection, Runnable wake) {
    return new Subscription(feed, selection, wake, NOWHERE, 0);
  }

  /** Reads no record after {@code order}. Call it before the first {@link #next}. */
  public void endAt(long order) {
    through = order;
  }

  /** Whether an event has reached the order ID of {@link #endAt}. No further one follows. */
  public boolean isComplete() {
    return !isLoading() && reported >= through;
  }

  /** Whether the initial snapshot is still being delivered. */
  public boolean isLoading() {
    return range < selection.ranges().size();
  }

  /** Whether the last {@link #next} stopped at a size limit, before the end of the journal. */
  public boolean hasBacklog() {
    return hasBacklog;
  }

  /** For a row of the initial state; see {@link SnapshotReader#deadlineMillis}. */
  public long deadlineMillis(Version version, InstantSource now) {
    return version.lease() < 0 ? new SnapshotReader(feed.store()).deadlineMillis(version, now) : 0;
  }

  /** Whether the next record is buffered, so that {@link #next} does not read the store for it. */
  public boolean isInMemory() {
    if (isLoading()) {
      return false;
    }
    long head = Math.min(feed.head(), through);
    long skipped = feed.endOfGaps(cursor, head, firstFilter);
    return skipped >= head || feed.has(skipped + 1);
  }

  /** Returns the next event. If there is none, returns null and wakes the owner later. */
  public @Nullable FeedEvent next() {
    if (isLoading()) {
      if (cursor == NOWHERE) {
        cursor = feed.head();
        reported = cursor;
      }
      FeedEvent state = state();
      return feed.store().collectedThrough() > cursor ? snapshotRequired() : state;
    }
    FeedEvent event = afterState();
    if (event == null) {
      idle.set(true);
      if (cursor < feed.head() && idle.compareAndSet(true, false)) {
        event = afterState();
      }
    }
    return event;
  }

  private FeedEvent state() {
    KeyRange selected = selection.ranges().get(range);
    Key from = resumeAt == null ? selected.start() : resumeAt;
    ScanPage page = feed.store().scan(new KeyRange(from, selected.end()), cursor, STATE_PAGE);
    resumeAt = page.resumeAt();
    if (resumeAt == null) {
      range++;
    }
    return new FeedEvent.State(cursor, page.rows(), range == selection.ranges().size());
  }

  private @Nullable FeedEvent afterState() {
    long head = Math.min(feed.head(), through);
    List<JournalRecord> selected = selectedRecords(head);
    hasBacklog = cursor < head;
    if (!selected.isEmpty()) {
      reported = selected.getLast().order();
      return new FeedEvent.Records(selected);
    }
    if (lost) {
      return snapshotRequired();
    }
    if (reported == cursor) {
      return null;
    }
    reported = cursor;
    return new FeedEvent.Progress(reported);
  }

  /** Moves the cursor on, through {@code head} at most. */
  private List<JournalRecord> selectedRecords(long head) {
    List<JournalRecord> selected = new ArrayList<>();
    long bytes = 0;
    int lookedAt = 0;
    while (skipGaps(head) && !lost && lookedAt < LOOKED_AT_MAX && bytes < RECORDS_BYTES_MAX) {
      for (SharedRecord next : nextRecords(RECORDS_BYTES_MAX - bytes)) {
        SharedRecord.Part shared = next.part(selectionId, selection);
        JournalRecord part = shared.record();
        long partBytes = shared.bytes();
        lastBytes = partBytes;
        if (part.order() > head || (!selected.isEmpty() && bytes + partBytes > RECORDS_BYTES_MAX)) {
          return selected;
        }
        cursor = part.order();
        lookedAt++;
        if (selection.selects(part)) {
          selected.add(part);
          bytes += partBytes;
        }
      }
    }
    return selected;
  }

  /** Returns whether a record is left, through {@code head}. */
  private boolean skipGaps(long head) {
    cursor = feed.endOfGaps(cursor, head, firstFilter);
    return cursor < head;
  }

  /** Fetches about as many as fit into {@code room}: any more would be read and decoded again. */
  private List<SharedRecord> nextRecords(long room) {
    try {
      long wanted = Math.min(room / lastBytes, through - cursor);
      return feed.recordsAfter(cursor, Math.clamp(wanted, 1, FETCHED_MAX));
    } catch (NotRetained e) {
      lost = true;
      return List.of();
    }
  }

  private FeedEvent snapshotRequired() {
    Head head = feed.store().head();
    return new FeedEvent.SnapshotRequired(head.retention().floor(), head.order().order());
  }

  void filteredFrom(long filter) {
    firstFilter = filter;
    selectionId = filter;
  }

  Selection selection() {
    return selection;
  }

  /** It needs no record through this order ID. */
  public long cursor() {
    return cursor;
  }

  void wake() {
    if (idle.get() && idle.compareAndSet(true, false)) {
      wake.run();
    }
  }

  @Override
  public void close() {
    firstFilter = Long.MAX_VALUE;
    feed.remove(this);
  }
}
