package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.JournalRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One watch.
 *
 * <p>Invariant: of its events through the revision of its {@link WatchSet}, only those from {@code
 * dueFrom} through {@code dueThrough} have not been sent.
 */
final class Watch<E> {
  /** A reply takes no further revision once it has this size. */
  static final int REPLY_BYTES = 256 << 10;

  /** The most records that one {@link #next} reads, so that a long history delays nobody. */
  private static final int RECORDS_MAX = 1_024;

  private static final int PAGE_RECORDS_MAX = 128;

  private final long id;
  private final WatchCommand.CreateWatch asked;
  private final WatchStream<E> stream;

  /** The versions before this revision were compacted when the watch began. */
  private final long compacted;

  private long dueFrom = 1;
  private long dueThrough;

  /** The revision {@code dueFrom} if it has several pages, and the first has been read. */
  private @Nullable EventPages<E> begun;

  /** Whether it has been sent events since the last period of progress. */
  private boolean active;

  Watch(long id, WatchCommand.CreateWatch asked, WatchStream<E> stream, long compacted) {
    this.compacted = compacted;
    this.id = id;
    this.asked = asked;
    this.stream = stream;
  }

  long id() {
    return id;
  }

  WatchFilter filter() {
    return asked.filter();
  }

  WatchStream<E> stream() {
    return stream;
  }

  /** Progress below the start would make a client resume before it. */
  boolean hasStarted(long revision) {
    return asked.startRevision() <= revision;
  }

  boolean isDue() {
    return dueFrom <= dueThrough;
  }

  long dueFrom() {
    return dueFrom;
  }

  /** Records that the given revisions may have events for it. Later calls name later ones. */
  void owe(long from, long through) {
    if (hasStarted(through)) {
      dueFrom = isDue() ? dueFrom : Math.max(from, asked.startRevision());
      dueThrough = through;
    }
  }

  /** Ends a period of progress. Returns whether the watch wants to be told the revision now. */
  boolean endPeriod() {
    boolean wasActive = active;
    active = false;
    return asked.periodicProgress() && !wasActive;
  }

  /**
   * Takes the next events that are due. Returns null if this step has found none to send.
   *
   * @param revision of the {@link WatchSet}
   */
  @Nullable WatchReply<E> next(WatchHistory<E> history, long revision) {
    if (begun != null) {
      return asked.fragments() ? fragment(begun, begun.next()) : measure(begun, history);
    }
    List<E> events = new ArrayList<>();
    long bytes = 0;
    long through = Math.min(dueThrough, dueFrom + RECORDS_MAX - 1);
    while (dueFrom <= through && bytes < REPLY_BYTES) {
      int count = (int) Math.min(PAGE_RECORDS_MAX, through - dueFrom + 1);
      for (JournalRecord record : history.recordsFrom(dueFrom, count)) {
        boolean withPrevious = asked.withPrevious() && dueFrom > compacted;
        EventPages<E> pages = new EventPages<>(history, filter(), dueFrom, withPrevious);
        List<E> first = pages.next(record);
        bytes += pages.bytes();
        if (!events.isEmpty() && (pages.hasNext() || bytes > EventPages.PAGE_BYTES_MAX)) {
          return send(events, dueFrom - 1);
        }
        if (pages.hasNext()) {
          begun = pages;
          return asked.fragments() ? fragment(pages, first) : null;
        }
        events.addAll(first);
        dueFrom++;
        if (bytes >= REPLY_BYTES) {
          break;
        }
      }
    }
    return events.isEmpty() ? null : send(events, isDue() ? dueFrom - 1 : revision);
  }

  private WatchReply<E> fragment(EventPages<E> pages, List<E> page) {
    WatchReply<E> reply = new WatchReply.WatchEvents<>(id, dueFrom, page, pages.hasNext());
    active = true;
    if (!pages.hasNext()) {
      finishRevision();
    }
    return reply;
  }

  /**
   * A message starts with its length, so its pages are first read to count them. The revision stays
   * due while they are sent, which keeps it from garbage collection.
   */
  private @Nullable WatchReply<E> measure(EventPages<E> pages, WatchHistory<E> history) {
    if (!pages.hasNext()) {
      finishRevision();
      return null;
    }
    var _ = pages.next();
    active = true;
    if (pages.bytes() > history.messageBytesMax()) {
      String reason =
          ("the events of revision %d exceed the %d MiB of --etcd-max-answer-mib:"
                  + " watch with the option fragment")
              .formatted(dueFrom, history.messageBytesMax() >> 20);
      return new WatchReply.WatchCompacted<>(id, dueFrom + 1, reason);
    }
    return pages.hasNext()
        ? null
        : new WatchReply.WatchPages<E>(id, dueFrom, pages.count(), pages.bytes(), pages::again);
  }

  private void finishRevision() {
    begun = null;
    dueFrom++;
  }

  private WatchReply<E> send(List<E> events, long revision) {
    active = true;
    return new WatchReply.WatchEvents<>(id, revision, events, false);
  }

  /** Whether the last reply was a fragment. Clients expect its rest next. */
  boolean isSplit() {
    return begun != null && asked.fragments();
  }
}
