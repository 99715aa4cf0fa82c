package dev.ordinal.client;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What refusals have told one call about the demands that depend on a machine. No watch shows it.
 */
final class Obstacles {
  private record Pair(Key task, Key machine) {}

  private final Set<Pair> refused = new HashSet<>();
  private final Set<Pair> hopeless = new HashSet<>();
  private final Set<Key> takenNames = new HashSet<>();
  private int refusals;

  /** Notes that {@code task} was refused on all of {@code machines}. */
  void add(PlacementRequest task, List<Key> machines, PoolDiagnosis why) {
    refusals++;
    Set<Pair> pairs = why.neverFits() ? hopeless : refused;
    machines.forEach(machine -> pairs.add(new Pair(task.key(), machine)));
    PoolRefusal refusal = why.refusal();
    if (refusal.problem() == PoolRefusal.Problem.EXHAUSTED && refusal.dimension().isEmpty()) {
      takenNames.add(refusal.key());
    }
  }

  boolean isRefused(PlacementRequest task, Key machine) {
    return (!refused.isEmpty() && refused.contains(new Pair(task.key(), machine)))
        || isHopeless(task, machine);
  }

  /** Whether the machine's other pools are missing or too small for {@code task}. */
  boolean isHopeless(PlacementRequest task, Key machine) {
    return !hopeless.isEmpty() && hopeless.contains(new Pair(task.key(), machine));
  }

  boolean isTaken(Key name) {
    return takenNames.contains(name);
  }

  /** How many refusals it has noted since {@link #forgetTemporary}. */
  int refusals() {
    return refusals;
  }

  /** Forgets the obstacles that other tasks cause, because these may have ended. */
  void forgetTemporary() {
    refused.clear();
    takenNames.clear();
    refusals = 0;
  }
}
