package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Key;
import dev.ordinal.client.PoolRefusal;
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
  void add(Task task, List<Key> machines, PoolRefusal why) {
    refusals++;
    Set<Pair> pairs = why.unmetDemand().orElseThrow().neverFits() ? hopeless : refused;
    machines.forEach(machine -> pairs.add(new Pair(task.key(), machine)));

    if (why.problem() == PoolRefusal.Problem.EXHAUSTED && why.dimension().isEmpty()) {
      takenNames.add(why.key());
    }
  }

  boolean isRefused(Task task, Key machine) {
    return (!refused.isEmpty() && refused.contains(new Pair(task.key(), machine)))
        || isHopeless(task, machine);
  }

  /** Whether the machine's other pools are missing or too small for {@code task}. */
  boolean isHopeless(Task task, Key machine) {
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
