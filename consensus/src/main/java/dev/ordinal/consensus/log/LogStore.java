package dev.ordinal.consensus.log;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.nio.file.Path;
import java.util.List;

/**
 * The durable part of one node: its log and its ballots. Groups of changes are written one after
 * the other by one thread; reads may come from any thread at any time.
 *
 * <p>The first {@link LogFailure} is final: every later call of the same store throws one.
 */
public interface LogStore extends AutoCloseable {
  /**
   * Writes {@code changes} atomically and returns when they are durable. The changes take effect in
   * their order, so that a tail is replaced by a {@link LogChange.TruncateFrom} and the appends
   * behind it.
   *
   * @param group the number of the last group plus one
   * @throws IllegalArgumentException if the changes do not continue this log; nothing is written
   * @throws LogFailure if they are not known to be durable
   */
  void write(long group, List<LogChange> changes);

  /**
   * Reads the entries {@code from} through {@code through}, or through the last durable one if that
   * comes first. It returns at least one entry if there is any, and more up to {@code
   * payloadBytesMax}. It verifies their hash chain from the previous slot. The result is empty if
   * {@code from} is at or below {@link #base}, which other threads may raise at any time.
   *
   * <p>Callers must read only decided slots whose group is durable. An undecided slot may be
   * replaced between two reads, and a newly decided slot may hold an older proposal until its group
   * is written.
   *
   * @throws LogFailure if an entry in the range is missing or corrupt
   */
  List<LoggedEntry> read(long from, long through, long payloadBytesMax);

  /** Where the log begins: nothing at or below this slot can be read. */
  LogPoint base();

  /** The latest configuration in the log; see {@link LogChange.SetRange}. */
  ConfigurationRange range();

  /** The approximate disk usage of the entries, including compacted ones not yet deleted. */
  long bytes();

  /**
   * Syncs the record of the last write, which only serves to detect lost writes. No commit depends
   * on it. Called about once a second; a slow disk may skip some of these calls.
   */
  void syncMetadata();

  /** How often this directory was opened, including this time. A stale copy has a lower count. */
  long boot();

  LogFigures figures();

  /** The log's immutable files, for scrubbing. They may be deleted at any time. */
  default List<Path> tables() {
    return List.of();
  }

  /** Its current off-heap memory in bytes. Must not be called after {@link #close}. */
  default long nativeBytes() {
    return 0;
  }

  /** Never throws: all completed writes are already durable. */
  @Override
  void close();
}
