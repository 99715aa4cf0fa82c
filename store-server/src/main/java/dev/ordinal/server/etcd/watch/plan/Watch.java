package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.Effect;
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

  /** A watch that allows fragments gets none above this size, except for a single event. */
  static final int FRAGMENT_BYTES_MAX = 1 << 20;

  /** The most that one revision may have for a watch that does not allow fragments. */
  static final int REVISION_BYTES_MAX = 16 << 20;

  /** The most records that one {@link #next} reads, so that a long history delays nobody. */
  private static final int RECORDS_MAX = 1_024;

  private static final int PAGE_RECORDS_MAX = 128;

  private final long id;
  private final WatchCommand.CreateWatch asked;
  private final WatchStream<E> stream;

  private long dueFrom = 1;
  private long dueThrough;

  /** The index of the next effect in the record {@code dueFrom}; not 0 only after a fragment. */
  private int nextEffect;

  /** Whether it has been sent events since the last period of progress. */
  private boolean active;

  Watch(long id, WatchCommand.CreateWatch asked, WatchStream<E> stream) {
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

  /** The events of one reply, while they are collected. */
  private final class Batch {
    private final List<E> events = new ArrayList<>();
    private int bytes;
  }

  /**
   * Takes the next events that are due. Returns null if the records that it read had none.
   *
   * @param revision of the {@link WatchSet}
   */
  @Nullable WatchReply<E> next(WatchHistory<E> history, long revision) {
    Batch batch = new Batch();
    long through = Math.min(dueThrough, dueFrom + RECORDS_MAX - 1);
    while (dueFrom <= through && batch.bytes < REPLY_BYTES) {
      int count = (int) Math.min(PAGE_RECORDS_MAX, through - dueFrom + 1);
      for (JournalRecord record : history.recordsFrom(dueFrom, count)) {
        int before = batch.events.size();
        if (!add(record, history, batch)) {
          return unfinished(batch, before);
        }
        dueFrom++;
        if (batch.bytes >= REPLY_BYTES) {
          break;
        }
      }
    }
    return batch.events.isEmpty() ? null : send(batch.events, isDue() ? dueFrom - 1 : revision);
  }

  /** Returns false if the reply has no room for all events of {@code record}. */
  private boolean add(JournalRecord record, WatchHistory<E> history, Batch batch) {
    int bytesMax = asked.fragments() ? FRAGMENT_BYTES_MAX : batch.bytes + REVISION_BYTES_MAX;
    List<Effect> effects = record.effects();
    for (; nextEffect < effects.size(); nextEffect++) {
      Effect effect = effects.get(nextEffect);
      if (filter().admits(effect)) {
        E event = history.event(record.order(), effect, asked.withPrevious());
        batch.bytes += history.bytes(event);
        if (batch.bytes > bytesMax && !batch.events.isEmpty()) {
          return false;
        }
        batch.events.add(event);
      }
    }
    nextEffect = 0;
    return true;
  }

  /** The first {@code whole} events of {@code batch} precede the revision that did not fit. */
  private WatchReply<E> unfinished(Batch batch, int whole) {
    if (whole > 0) {
      nextEffect = 0;
      return send(batch.events.subList(0, whole), dueFrom - 1);
    }
    if (asked.fragments()) {
      active = true;
      return new WatchReply.WatchEvents<>(id, dueFrom, batch.events, true);
    }
    String reason =
        "the events of revision %d have more than %d MiB: watch with the option fragment"
            .formatted(dueFrom, REVISION_BYTES_MAX >> 20);
    return new WatchReply.WatchCompacted<>(id, dueFrom + 1, reason);
  }

  private WatchReply<E> send(List<E> events, long revision) {
    active = true;
    return new WatchReply.WatchEvents<>(id, revision, events, false);
  }

  /** Whether the last reply was a fragment. Clients expect its rest next. */
  boolean isSplit() {
    return nextEffect > 0;
  }
}
