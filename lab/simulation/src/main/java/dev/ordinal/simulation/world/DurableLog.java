package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.invariant.DiskFacts;
import dev.ordinal.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a disk, computed from its completed writes. The oracle keeps this itself,
 * separately from the log store that processes read.
 */
final class DurableLog implements DiskFacts {
  private final List<LoggedEntry> entries = new ArrayList<>();
  private Ballot promised = Ballot.NONE;
  private Ballot accepted = Ballot.NONE;
  private ConfigurationRange range;
  private LogPoint base = LogPoint.START;
  private long decided;

  /** A disk that was formatted for {@code first}. */
  DurableLog(Configuration first) {
    range = ConfigurationRange.first(first);
  }

  @Override
  public ConfigurationRange range() {
    return range;
  }

  @Override
  public Ballot promised() {
    return promised;
  }

  @Override
  public Ballot accepted() {
    return accepted;
  }

  @Override
  public long decided() {
    return decided;
  }

  @Override
  public long length() {
    return base.slot() + entries.size();
  }

  @Override
  public LogPoint base() {
    return base;
  }

  @Override
  public @Nullable EntryHash hashThrough(long slot) {
    if (slot == base.slot()) {
      return base.hash();
    }
    boolean there = slot > base.slot() && slot <= length();
    return there ? entries.get(Math.toIntExact(slot - base.slot() - 1)).hash() : null;
  }

  void write(List<LogChange> changes) {
    for (LogChange change : changes) {
      switch (change) {
        case LogChange.Append(LoggedEntry logged) -> entries.add(logged);
        case LogChange.TruncateFrom(long slot) -> truncateFrom(slot);
        case LogChange.SetBallots(Ballot newPromised, Ballot newAccepted) -> {
          promised = newPromised;
          accepted = newAccepted;
        }
        case LogChange.SetRange(ConfigurationRange next) -> range = next;
        case LogChange.RaiseBase(LogPoint raised) -> raiseBase(raised);
        case LogChange.SetDecided(long slot) -> decided = slot;
      }
    }
  }

  private void raiseBase(LogPoint raised) {
    EntryHash held = hashThrough(raised.slot());
    if (held != null && !held.equals(raised.hash())) {
      throw new Violation(
          "I10 hash chain",
          "the base becomes %s, but the log has %s there".formatted(raised, held));
    }
    while (!entries.isEmpty() && base.slot() < raised.slot()) {
      LoggedEntry dropped = entries.removeFirst();
      base = new LogPoint(dropped.slot(), dropped.hash());
    }
    base = raised;
    decided = Math.max(decided, raised.slot());
  }

  private void truncateFrom(long slot) {
    while (length() >= slot) {
      entries.removeLast();
    }
  }

  /** The log store must find what was written. */
  void requireSame(int disk, RecoveredState found) {
    boolean same =
        found.promised().equals(promised)
            && found.accepted().equals(accepted)
            && found.range().equals(range)
            && found.extent().base().equals(base)
            && found.decided() == decided
            && found.decided() + found.tail().size() == length();
    if (!same) {
      throw new Violation(
          "the log store finds what was written", "disk %d finds %s".formatted(disk, found));
    }
  }
}
