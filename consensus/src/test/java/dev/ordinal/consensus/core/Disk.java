package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;
import java.util.TreeMap;

/** What groups leave behind: the log of one member, as a map. */
final class Disk {
  private final TreeMap<Long, LoggedEntry> entries = new TreeMap<>();
  private long group;
  private Ballot promised = Ballot.NONE;
  private Ballot accepted = Ballot.NONE;
  private ConfigurationRange range;
  private LogPoint base = LogPoint.START;
  private long decided;
  private long boot;

  Disk(Configuration first) {
    range = ConfigurationRange.first(first);
  }

  void write(Action.Persist persist) {
    group = persist.writeGroup();
    for (LogChange change : persist.changes()) {
      switch (change) {
        case LogChange.Append(LoggedEntry logged) -> entries.put(logged.slot(), logged);
        case LogChange.TruncateFrom(long slot) -> entries.tailMap(slot, true).clear();
        case LogChange.SetBallots ballots -> {
          promised = ballots.promised();
          accepted = ballots.accepted();
        }
        case LogChange.RaiseBase(LogPoint raised) -> {
          base = raised;
          decided = Math.max(decided, raised.slot());
          entries.headMap(raised.slot(), true).clear();
        }
        case LogChange.SetRange(ConfigurationRange next) -> range = next;
        case LogChange.SetDecided(long slot) -> decided = slot;
      }
    }
  }

  List<LoggedEntry> read(long from, long through) {
    return List.copyOf(entries.tailMap(from).headMap(Math.max(from, through + 1)).values());
  }

  /** One more process starts on this disk; how many have so far. */
  long boot() {
    return ++boot;
  }

  RecoveredState recovered() {
    LoggedEntry last = entries.get(decided);
    EntryHash hash = last == null ? base.hash() : last.hash();
    List<LoggedEntry> tail = List.copyOf(entries.tailMap(decided, false).values());
    return new RecoveredState(
        group, promised, accepted, range, new RecoveredState.Extent(base, 0), decided, hash, tail);
  }
}
