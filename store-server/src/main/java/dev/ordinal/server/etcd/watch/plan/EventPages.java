package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Reads a watch's events of one revision page by page, and holds nothing in between. */
final class EventPages<E> implements Iterator<List<E>> {
  /** Only a page of a single event is larger. */
  static final int PAGE_BYTES_MAX = 1 << 20;

  private final WatchHistory<E> history;
  private final WatchFilter filter;
  private final long revision;
  private final boolean withPrevious;
  private int nextEffect;
  private boolean hasNext = true;
  private int count;
  private long bytes;

  EventPages(WatchHistory<E> history, WatchFilter filter, long revision, boolean withPrevious) {
    this.history = history;
    this.filter = filter;
    this.revision = revision;
    this.withPrevious = withPrevious;
  }

  /** The same pages from the start. */
  EventPages<E> again() {
    return new EventPages<>(history, filter, revision, withPrevious);
  }

  /** Of the events so far. */
  int count() {
    return count;
  }

  /** Of the events so far. */
  long bytes() {
    return bytes;
  }

  @Override
  public boolean hasNext() {
    return hasNext;
  }

  @Override
  public List<E> next() {
    return next(history.recordsFrom(revision, 1).getFirst());
  }

  /** For a caller that has the revision's record. */
  List<E> next(JournalRecord record) {
    List<Effect> effects = filter.inRange(record);
    List<E> page = new ArrayList<>();
    long pageEnd = bytes + PAGE_BYTES_MAX;
    for (; nextEffect < effects.size(); nextEffect++) {
      Effect effect = effects.get(nextEffect);
      if (filter.admitsKind(effect)) {
        E event = history.event(revision, effect, withPrevious);
        long after = bytes + history.bytes(event);
        if (after > pageEnd && !page.isEmpty()) {
          return page;
        }
        page.add(event);
        bytes = after;
        count++;
      }
    }
    hasNext = false;
    return page;
  }
}
