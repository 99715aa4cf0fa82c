package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.consensus.log.LogFigures;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.MemoryLog;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.invariant.DiskFacts;
import dev.ordinal.simulation.invariant.Invariant;
import java.util.List;

/**
 * One disk. What {@link #write} is given is durable when it returns; how long that takes, and what
 * a crash leaves of it, is up to {@link WriteQueue}. Every change is shown to the oracle.
 */
final class VirtualDisk implements LogStore {
  private final int number;
  private final Invariant oracle;
  private final DurableLog facts;
  private final MemoryLog log;

  /** The slot that cannot be read any more; 0 if there is none. */
  private long rotten;

  private long group;

  /**
   * @param number that of its incarnation
   * @param facts the oracle's account of this disk
   */
  VirtualDisk(int number, Configuration first, DurableLog facts, Invariant oracle) {
    this.log = new MemoryLog(first);
    this.number = number;
    this.facts = facts;
    this.oracle = oracle;
  }

  int number() {
    return number;
  }

  DiskFacts facts() {
    return facts;
  }

  /** Its last durable write group. */
  long group() {
    return group;
  }

  /** Whether something on it is damaged, known to nobody yet. */
  boolean isRotten() {
    return rotten > 0;
  }

  /** Damages one entry, if the disk has any. */
  void rot(Chance chance) {
    if (facts.length() > facts.base().slot()) {
      rotten = chance.between(facts.base().slot() + 1, facts.length());
    }
  }

  /**
   * The content that a process finds when it starts.
   *
   * @throws LogFailure if something is damaged among what is read then: entries that may be
   *     undecided
   */
  RecoveredState open() {
    RecoveredState recovered =
        switch (log.open()) {
          case Opened.Clean(LogStore _, RecoveredState found) -> found;
          case Opened.Torn(LogStore _, RecoveredState found, long _) -> found;
          case Opened.Damaged(String reason) -> throw new IllegalStateException(reason);
        };
    facts.requireSame(number, recovered);
    requireIntact(recovered.decided() + 1, facts.length());
    return recovered;
  }

  @Override
  public void write(long group, List<LogChange> changes) {
    changes.forEach(this::forget);
    facts.write(changes);
    log.write(group, changes);
    this.group = group;
    oracle.onDurable(number, facts);
  }

  /** What is dropped harms nobody any more. */
  private void forget(LogChange change) {
    boolean dropped =
        switch (change) {
          case LogChange.TruncateFrom(long slot) -> slot <= rotten;
          case LogChange.RaiseBase(LogPoint base) -> base.slot() >= rotten;
          default -> false;
        };
    if (dropped) {
      rotten = 0;
    }
  }

  @Override
  public List<LoggedEntry> read(long from, long through, long payloadBytesMax) {
    List<LoggedEntry> entries = log.read(from, through, payloadBytesMax);
    requireIntact(from, from + entries.size() - 1);
    return entries;
  }

  private void requireIntact(long from, long through) {
    if (from <= rotten && rotten <= through) {
      throw new LogFailure(
          LogFailure.Kind.CORRUPT, "slot %d is not what was written".formatted(rotten), null);
    }
  }

  @Override
  public LogPoint base() {
    return log.base();
  }

  @Override
  public ConfigurationRange range() {
    return log.range();
  }

  @Override
  public long bytes() {
    return log.bytes();
  }

  @Override
  public void syncMetadata() {
    log.syncMetadata();
  }

  @Override
  public long boot() {
    return log.boot();
  }

  @Override
  public LogFigures figures() {
    return log.figures();
  }

  @Override
  public void close() {
    log.close();
  }
}
