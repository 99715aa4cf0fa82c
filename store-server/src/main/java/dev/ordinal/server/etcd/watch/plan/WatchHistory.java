package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import java.util.List;

/**
 * Where watches get their events. Methods throw {@link NotRetained} for what has been collected.
 *
 * @param <E> the type of an encoded event
 */
public interface WatchHistory<E> {
  /** The oldest revision at which a watch may start. */
  long oldestRevision();

  /** The oldest revision that can be read. The versions before it are hidden. */
  long compactedRevision();

  /** The most bytes of events in one message. */
  long messageBytesMax();

  /** From 1 to {@code countMax} consecutive records. The first has {@code revision}. */
  List<JournalRecord> recordsFrom(long revision, int countMax);

  /** The event for {@code effect} of the record {@code revision}. */
  E event(long revision, Effect effect, boolean withPrevious);

  /** The encoded size of {@code event} in a message. */
  int bytes(E event);
}
