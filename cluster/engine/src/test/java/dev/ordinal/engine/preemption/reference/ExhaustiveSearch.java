package dev.ordinal.engine.preemption.reference;

import static dev.ordinal.engine.preemption.reference.SmallCluster.GPU;
import static dev.ordinal.engine.preemption.reference.SmallCluster.RESOURCES;
import static dev.ordinal.engine.preemption.reference.SmallCluster.sum;

import dev.ordinal.engine.preemption.reference.SmallCluster.Kind;
import dev.ordinal.engine.preemption.reference.SmallCluster.Machine;
import dev.ordinal.engine.preemption.reference.SmallCluster.Running;
import dev.ordinal.engine.preemption.reference.SmallCluster.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tries every placement with every set of victims. The numbers are those of the rules in the page
 * "Preemption and reservations". It shares no code with the planner.
 */
record ExhaustiveSearch(SmallCluster cluster, Work work) {

  /** A solution has a machine for each task, and the tasks that stop. */
  record Solution(List<Machine> places, List<Running> stopped) {}

  /** Rule 8. */
  Optional<Solution> best() {
    List<Solution> all = new ArrayList<>();
    List<List<Running>> candidates = victims(cluster.tasks).stream().filter(this::canStop).toList();
    for (List<Machine> places : cluster.placements(work)) {
      extend(
          new Solution(places, List.of()),
          candidates.stream().filter(each -> mayHelp(each, places)).toList(),
          all);
    }
    return all.stream()
        .sorted(
            Comparator.comparingDouble((Solution each) -> loss(each, 2))
                .thenComparingDouble(each -> loss(each, 1))
                .thenComparingDouble(each -> loss(each, 0)))
        .filter(each -> isAllowed(each) && needsAll(each))
        .findFirst();
  }

  /** Only a victim on these machines makes room, or one below the same ceiling. */
  private boolean mayHelp(List<Running> victim, List<Machine> places) {
    return victim.stream()
        .anyMatch(task ->
            task.work().share().equals(work.share())
                ? task.work().rank() < work.rank()
                : places.contains(task.machine()));
  }

  private void extend(Solution some, List<List<Running>> more, List<Solution> found) {
    if (fits(some.places, some.stopped)) {
      found.add(some);
    } else if (fits(some.places, plus(some.stopped, more))) {
      List<List<Running>> rest = more.subList(1, more.size());
      extend(some, rest, found);
      extend(new Solution(some.places, plus(some.stopped, more.subList(0, 1))), rest, found);
    }
  }

  double loss(Solution solution) {
    return IntStream.range(0, 3).mapToDouble(rank -> loss(solution, rank)).sum();
  }

  private double loss(Solution solution, int rank) {
    return solution.stopped.stream()
        .filter(task -> task.work().rank() == rank)
        .mapToDouble(task -> size(task) * (60 + task.ageSeconds()))
        .sum();
  }

  private double size(Running task) {
    return RESOURCES.stream()
        .mapToDouble(each -> task.work().size().get(each) / Math.max(1.0, cluster.capacity(each)))
        .max()
        .orElseThrow();
  }

  boolean isAllowed(Solution solution) {
    return !work.keepsFailing()
        && cluster.placements(work).contains(solution.places)
        && fits(solution.places, solution.stopped)
        && victims(solution.stopped).stream()
            .allMatch(each ->
                canStop(each)
                    && sparesOwner(each.getFirst().work(), solution)
                    && givesWay(each, solution));
  }

  private boolean needsAll(Solution solution) {
    return victims(solution.stopped).stream()
        .noneMatch(each -> fits(solution.places, minus(solution.stopped, each)));
  }

  /** Rule 1. */
  private boolean fits(List<Machine> places, List<Running> stopped) {
    return cluster.admits(work, places, minus(cluster.tasks, stopped));
  }

  /** Rule 2. */
  private boolean canStop(List<Running> victim) {
    Running first = victim.getFirst();
    return !first.work().equals(work)
        && !first.isProtected()
        && first.ageSeconds() >= cluster.minRunSeconds
        && (!cluster.onlyJobsPreempt || (work.isJob() && first.work().isJob()));
  }

  private boolean sparesOwner(Work owner, Solution solution) {
    int left = minus(cluster.tasksOf(owner), solution.stopped).size();
    return owner.kind() == Kind.GANG ? left == 0 : left >= owner.healthyMin();
  }

  /** Rules 3 to 5, and 7. */
  private boolean givesWay(List<Running> victim, Solution solution) {
    Work other = victim.getFirst().work();
    List<Integer> held = RESOURCES.stream().filter(each -> other.size().get(each) > 0).toList();
    int contested =
        held.stream()
            .filter(each -> victim.stream().anyMatch(task -> lacks(each, task.machine(), solution)))
            .findFirst()
            .orElse(held.getFirst());
    boolean isLower = other.rank() < work.rank();
    boolean isFresh = !cluster.preempted.contains(work);
    Predicate<Integer> keeps =
        each -> left(other, each, solution.stopped) >= guarantee(other, each);
    if (other.share().equals(work.share())) {
      return isLower
          && (isFresh
              || held.stream().allMatch(keeps.or(each -> isGuaranteed(each, solution.stopped))));
    }
    Predicate<Integer> reclaims =
        each ->
            !cluster.onlyJobsPreempt
                && (isLower || other.kind() != Kind.DAEMON)
                && isGuaranteed(each, List.of());
    if (reclaims.test(contested)) {
      List<Running> after =
          SmallCluster.with(work, solution.places, minus(cluster.tasks, solution.stopped))
              .orElseThrow();
      return borrows(
              other, contested, solution.stopped.stream().filter(countsFor(other)).toList(), after)
          && (isFresh || held.stream().filter(each -> each < contested).allMatch(keeps));
    }
    return keeps.test(contested)
        && (!held.contains(GPU) || keeps.test(GPU))
        && (reclaims.test(GPU) || (isLower && (isFresh || held.stream().allMatch(keeps))));
  }

  /** Rule 6: a victim that fits beside the {@code running} tasks is not lost. */
  private boolean borrows(Work other, int resource, List<Running> lost, List<Running> running) {
    int largest =
        victims(lost).stream().mapToInt(each -> sum(each, _ -> true, resource)).max().orElse(0);
    return left(other, resource, lost) + largest > guarantee(other, resource)
        || lost.stream()
            .filter(task -> task.work().canMove())
            .anyMatch(task ->
                cluster.machines.stream()
                    .flatMap(machine ->
                        SmallCluster.with(task.work(), List.of(machine), running).stream())
                    .anyMatch(
                        moved -> borrows(other, resource, minus(lost, List.of(task)), moved)));
  }

  private boolean lacks(int resource, Machine machine, Solution solution) {
    int count = Collections.frequency(solution.places, machine);
    if (resource != GPU) {
      return SmallCluster.free(machine, cluster.tasks, resource)
          < count * work.size().get(resource);
    }
    return work.devices() > 0
        && IntStream.of(SmallCluster.freeMilli(machine, cluster.tasks))
                .map(free -> free / work.milli())
                .sum()
            < count * work.devices();
  }

  private boolean isGuaranteed(int resource, List<Running> stopped) {
    int used =
        sum(
            minus(cluster.tasks, stopped),
            task -> task.work().share().equals(work.share()),
            resource);
    int wanted = work.together() * work.size().get(resource);
    return wanted > 0 && used + wanted <= guarantee(work, resource);
  }

  private int guarantee(Work of, int resource) {
    return cluster.quota(of.share()).guarantee().get(resource);
  }

  private int left(Work of, int resource, List<Running> stopped) {
    return sum(minus(cluster.tasks, stopped), countsFor(of), resource);
  }

  private static Predicate<Running> countsFor(Work of) {
    return task ->
        task.work().share().equals(of.share()) && (of.devices() == 0 || task.work().devices() > 0);
  }

  private static Collection<List<Running>> victims(List<Running> tasks) {
    return tasks.stream()
        .collect(
            Collectors.groupingBy(
                task -> task.work().kind() == Kind.GANG ? task.work().name() : task.id()))
        .values();
  }

  private static List<Running> plus(List<Running> some, List<List<Running>> more) {
    return Stream.concat(some.stream(), more.stream().flatMap(List::stream)).toList();
  }

  private static List<Running> minus(List<Running> all, List<Running> some) {
    Set<String> ids = some.stream().map(Running::id).collect(Collectors.toSet());
    return all.stream().filter(task -> !ids.contains(task.id())).toList();
  }
}
