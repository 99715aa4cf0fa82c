package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Installation;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.Replica;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.ReplicaView.Role;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.RarePath;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Notices which {@link RarePath} a run takes. It looks on and changes nothing. */
final class RarePaths {
  private final Coverage coverage;

  /** The disks of those who believe that they lead. */
  private final Set<Integer> leading = new TreeSet<>();

  RarePaths(Coverage coverage) {
    this.coverage = coverage;
  }

  /** {@code node} starts with {@code recovered}, which recovery made of what it {@code found}. */
  void started(int node, RecoveredState found, RecoveredState recovered) {
    note(RarePath.RESTART_WITH_A_TAIL, !recovered.tail().isEmpty());
    note(RarePath.RESTART_WITH_A_STATE_BEYOND_THE_HINT, recovered.decided() > found.decided());
    Ballot own = recovered.accepted();
    boolean led = own.node() == node && own.equals(recovered.promised());
    note(RarePath.RESTART_OF_A_LEADER, led && own.round() > 0);
    note(RarePath.RESTART_OF_A_FIRST_LEADER, led && own.round() == 0);
  }

  /** {@code view} is what the replica that took {@code events} believes now. */
  void took(List<Event> events, ReplicaView view) {
    for (Event event : events) {
      if (event instanceof Event.Received(int _, Message.CatchUp(var entries, long _))) {
        note(
            RarePath.PAGE_OVER_A_STOP_SIGN,
            entries.stream()
                .limit(Math.max(0, entries.size() - 1))
                .anyMatch(RarePaths::isStopSign));
      } else if (event
          instanceof Event.Received(int _, Message.Commit(var ballot, long leaderDecided))) {
        note(
            RarePath.COMMIT_BEFORE_ITS_ENTRY,
            view.accepted().equals(ballot) && leaderDecided > view.matched());
      }
    }
  }

  /** The replica on disk {@code number}, which was {@code before}, wants {@code effects}. */
  void wanted(int number, Role before, Replica replica, List<Action> effects) {
    for (Action effect : effects) {
      switch (effect) {
        case Action.Observe(Observation.Elected(Ballot ballot)) -> {
          leading.add(number);
          note(RarePath.TWO_LEADERS, leading.size() > 1);
          elected(ballot, replica.tail());
        }
        case Action.Observe(Observation.SteppedDown _) -> leading.remove(number);
        case Action.Observe(Observation.ConfigurationChanged(var _, boolean votes)) -> {
          note(RarePath.LEADER_REMOVED, before == Role.LEADER && !votes);
          note(RarePath.LEARNER_PROMOTED, before == Role.LEARNER && votes);
        }
        case Action.Persist(long _, var changes) ->
            note(
                RarePath.TAIL_REPLACED_AT_ONCE,
                has(changes, LogChange.TruncateFrom.class) && has(changes, LogChange.Append.class));
        default -> {}
      }
    }
  }

  private void elected(Ballot ballot, List<LoggedEntry> tail) {
    note(RarePath.FIRST_LEADER, ballot.round() == 0);
    if (!tail.isEmpty()) {
      Entry.Kind last = tail.getLast().entry().kind();
      note(RarePath.ELECTED_WITH_A_TAIL, tail.size() > 1 || last != Entry.Kind.BARRIER);
      note(RarePath.ELECTED_BEHIND_A_STOP_SIGN, last == Entry.Kind.STOP_SIGN);
      note(RarePath.ELECTED_WITHOUT_ROOM, last == Entry.Kind.BATCH && ballot.round() > 0);
    }
  }

  /** A process ended with {@code underWay} writes, of which {@code kept} are durable. */
  void ended(int number, int underWay, int kept) {
    leading.remove(number);
    note(RarePath.CRASH_BETWEEN_TWO_WRITES, underWay == 2 && kept == 1);
  }

  void installing(Installation step) {
    if (step instanceof Installation.LogFirst(var changes)) {
      note(RarePath.SNAPSHOT_OVER_ANOTHER_TAIL, has(changes, LogChange.TruncateFrom.class));
      note(RarePath.SNAPSHOT_WITH_A_CONFIGURATION, has(changes, LogChange.SetRange.class));
    }
  }

  void note(RarePath path, boolean taken) {
    if (taken) {
      coverage.path(path);
    }
  }

  private static boolean has(List<LogChange> changes, Class<? extends LogChange> kind) {
    return changes.stream().anyMatch(kind::isInstance);
  }

  private static boolean isStopSign(LoggedEntry logged) {
    return logged.entry().kind() == Entry.Kind.STOP_SIGN;
  }
}
