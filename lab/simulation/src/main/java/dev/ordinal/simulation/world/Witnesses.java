package dev.ordinal.simulation.world;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.disk.Sighting;
import dev.ordinal.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the other nodes have seen of each disk. As between real replicas, every message tells its
 * receiver the sender's boot and last durable write group. All nodes count as one witness here.
 */
final class Witnesses {
  /** By the number of the disk. */
  private final Map<Integer, List<Boot>> boots = new HashMap<>();

  private final Map<Integer, Sighting> seen = new HashMap<>();

  /** A process starts on the intact disk of {@code machine}, which nobody may object to. */
  void onStart(Machine machine) {
    List<Boot> history = bootedAgain(machine, machine.disk().group());
    Sighting before = seen.get(machine.number());
    String objection = before == null ? null : before.objectionTo(history);
    if (objection != null) {
      throw new Violation(
          "an intact disk keeps its vote", "node %d %s".formatted(machine.node(), objection));
    }
    boots.put(machine.number(), history);
  }

  /** A message of the process on {@code machine} is on its way to another node. */
  void onMessage(Machine machine) {
    Boot now = boots.getOrDefault(machine.number(), List.of()).getLast();
    Sighting before = seen.get(machine.number());
    Sighting known = before != null && before.boot().isSameAs(now) ? before : Sighting.of(now);
    seen.put(machine.number(), known.reaching(machine.disk().group()));
  }

  /**
   * Presents a snapshot of the running disk of {@code machine} that lacks a write which others have
   * seen, and requires that they refuse it. Returns false if there can be no such snapshot.
   */
  boolean refuseSnapshotOf(Machine machine) {
    Sighting last = seen.get(machine.number());
    List<Boot> history = boots.getOrDefault(machine.number(), List.of());
    if (last == null || last.group() <= history.getLast().foundGroup()) {
      return false;
    }
    if (last.objectionTo(bootedAgain(machine, last.group() - 1)) == null) {
      throw new Violation(
          "a reverted disk has no vote",
          "node %d is admitted without its write %d".formatted(machine.node(), last.group()));
    }
    return true;
  }

  /** The disk's boots, and a further one that finds {@code foundGroup}. */
  private List<Boot> bootedAgain(Machine machine, long foundGroup) {
    List<Boot> history = new ArrayList<>(boots.getOrDefault(machine.number(), List.of()));
    history.add(new Boot(history.size() + 1, history.size() + 1, foundGroup));
    return history;
  }
}
