package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.internal.wire.PoolState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleBiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Chooses the candidates of tasks, and plans on the first of each. It does no I/O. */
final class MachineChoice {
  /** With this many, a task is rarely refused because a competitor was faster. */
  private static final int CANDIDATES_MAX = 8;

  private final Machines machines;
  private final RandomGenerator random;

  private record Ranked(int position, double rank) {}

  MachineChoice(Machines machines, RandomGenerator random) {
    this.machines = machines;
    this.random = random;
  }

  /** Which machines a task can use, and in which order. */
  private enum Goal {
    /** Those on which it fits, by its own ranking. */
    PREFER,
    /** Those on which it fits, the tightest first. */
    PACK,
    /** Those that it can reserve, the closest to fitting first. */
    RESERVE
  }

  /**
   * For each task, the machines on which it fits. Empty if there is none for one of them.
   *
   * @param reserved the machines whose reservations are these tasks' own, and end with the
   *     placement
   */
  List<List<Key>> toPlace(List<Task> tasks, Obstacles known, List<Key> reserved) {
    int earlierPlans = machines.plans();
    reserved.forEach(machines::planEndOfReservation);
    List<List<Key>> chosen = choose(tasks, known, Goal.PREFER);
    if (chosen.isEmpty() && tasks.size() > 1) {
      chosen = choose(tasks, known, Goal.PACK);
    }
    if (chosen.isEmpty()) {
      machines.forgetPlansAfter(earlierPlans);
    }
    return chosen;
  }

  /** For each task, a machine to reserve. Empty if there is none for one of them. */
  List<List<Key>> toReserve(List<Task> tasks, Obstacles known) {
    return choose(tasks, known, Goal.RESERVE);
  }

  private List<List<Key>> choose(List<Task> tasks, Obstacles known, Goal goal) {
    // In a gang, a task's second choice could take the machine of a later task.
    int wanted = tasks.size() > 1 || goal == Goal.RESERVE ? 1 : CANDIDATES_MAX;
    int earlierPlans = machines.plans();
    Set<Key> own = new HashSet<>();
    List<List<Key>> chosen = new ArrayList<>();
    for (Task task : tasks) {
      Search search = new Search(task, known, goal, own);
      List<Ranked> best = search.best(wanted);
      if (best.isEmpty()) {
        machines.forgetPlansAfter(earlierPlans);
        return List.of();
      }
      search.planOn(best.get(0).position());
      chosen.add(best.stream().map(each -> machines.key(each.position())).toList());
    }
    return Collections.unmodifiableList(chosen);
  }

  /** Whether one of {@code tasks} fits on one of the machines {@code keys}, or could reserve it. */
  boolean hasChance(List<Task> tasks, Set<Key> keys, boolean mayReserve) {
    for (Key key : keys) {
      Pool pool = machines.find(key);
      for (int i = 0; pool != null && i < tasks.size(); i++) {
        Amounts size = tasks.get(i).size();
        if (pool.fits(size) || (mayReserve && !pool.isReserved() && isReservable(pool, size))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isReservable(Pool pool, Amounts size) {
    Amounts capacity = pool.capacity();
    Amounts reserved = pool.reserved();
    return !pool.isClosed()
        && Internals.isWithin(size, name -> capacity.get(name) - reserved.get(name));
  }

  /** The search for the machines of one task. */
  private final class Search {
    private final Task task;
    private final Obstacles known;
    private final Goal goal;

    /** The machines that earlier tasks of the gang have chosen. */
    private final Set<Key> own;

    Search(Task task, Obstacles known, Goal goal, Set<Key> own) {
      this.task = task;
      this.known = known;
      this.goal = goal;
      this.own = own;
    }

    /** It starts at a random machine, so that competitors break ties differently. */
    List<Ranked> best(int wanted) {
      ToDoubleBiFunction<Key, Pool> ranking = ranking();
      List<Ranked> best = new ArrayList<>();
      int count = machines.size();
      int first = count == 0 ? 0 : random.nextInt(count);
      for (int i = 0; i < count && (ranking != null || best.size() < wanted); i++) {
        int position = (first + i) % count;
        Key key = machines.key(position);
        Pool pool = machines.pool(position);
        if (!hasCapacity(key, pool) || !task.allows(key)) {
          continue;
        }
        double rank = ranking == null ? 0 : ranking.applyAsDouble(key, pool);
        if ((best.size() < wanted || rank < best.get(wanted - 1).rank()) && isUnhindered(key)) {
          best.add(new Ranked(position, rank));
          best.sort(Comparator.comparingDouble(Ranked::rank));
          best.subList(Math.min(wanted, best.size()), best.size()).clear();
        }
      }
      return best;
    }

    private boolean hasCapacity(Key key, Pool pool) {
      return goal == Goal.RESERVE
          ? (!pool.isReserved() || own.contains(key)) && isReservable(pool, task.size())
          : pool.fits(task.size());
    }

    private @Nullable ToDoubleBiFunction<Key, Pool> ranking() {
      if (goal == Goal.PREFER) {
        return task.ranking();
      }
      Map<String, Long> size = task.size().toMap();
      return goal == Goal.PACK
          ? (key, pool) -> -missingShare(size, pool)
          : (key, pool) -> Math.max(0, missingShare(size, pool));
    }

    /** The largest share of a dimension that is missing; negative if there is capacity to spare. */
    private double missingShare(Map<String, Long> size, Pool pool) {
      return size.entrySet().stream()
          .mapToDouble(each ->
              (double) (each.getValue() - pool.free(each.getKey()))
                  / pool.capacity().get(each.getKey()))
          .max()
          .orElse(0);
    }

    private boolean isUnhindered(Key machine) {
      return !known.isRefused(task, machine)
          && (!task.hasLocalDemands()
              || task.localNames(machine).stream()
                  .allMatch(each -> freeNames(each).size() == each.count()));
    }

    private List<Key> freeNames(Demand demand) {
      return demand.pools().stream()
          .filter(name -> !machines.isPlanned(name) && !known.isTaken(name))
          .distinct()
          .limit(demand.count())
          .toList();
    }

    void planOn(int position) {
      PoolState pool = machines.pool(position);
      machines.plan(
          position, goal == Goal.RESERVE ? pool.reserving(task.size()) : pool.plus(task.size()));
      own.add(machines.key(position));
      if (task.hasLocalDemands()) {
        task.localNames(machines.key(position))
            .forEach(each -> freeNames(each).forEach(machines::planName));
      }
    }
  }
}
