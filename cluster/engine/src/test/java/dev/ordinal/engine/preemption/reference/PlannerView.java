package dev.ordinal.engine.preemption.reference;

import static dev.ordinal.engine.preemption.reference.SmallCluster.CPU;
import static dev.ordinal.engine.preemption.reference.SmallCluster.GPU;
import static dev.ordinal.engine.preemption.reference.SmallCluster.MEMORY;
import static dev.ordinal.engine.preemption.reference.SmallCluster.RESOURCES;
import static dev.ordinal.engine.preemption.reference.SmallCluster.sum;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.FailedSearches;
import dev.ordinal.engine.preemption.plan.InstanceAllocations;
import dev.ordinal.engine.preemption.plan.PendingTasks;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.preemption.plan.PreemptionPlanner;
import dev.ordinal.engine.preemption.reference.SmallCluster.Kind;
import dev.ordinal.engine.preemption.reference.SmallCluster.Machine;
import dev.ordinal.engine.preemption.reference.SmallCluster.Running;
import dev.ordinal.engine.preemption.reference.SmallCluster.Work;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Shows a {@link SmallCluster} to the product's planner. */
record PlannerView(SmallCluster cluster, List<InstanceAllocations> instances, SharingPolicy policy)
    implements ClusterSnapshot {

  private static final Moment NOW = new Moment(100_000_000);

  /** Returns what the planner does for the next task, or the gang, of this work. */
  static Optional<ExhaustiveSearch.Solution> plan(SmallCluster cluster, Work work) {
    SortedMap<String, Quota> quotas = new TreeMap<>();
    cluster.quotas.forEach((share, limits) ->
        quotas.put(share, new Quota(resources(limits.guarantee()), resources(limits.ceiling()))));
    PlannerView view =
        new PlannerView(
            cluster,
            cluster.machines.stream().map(each -> host(each, cluster.tasks)).toList(),
            new SharingPolicy(true, new TreeSet<>(), quotas, cluster.minRunSeconds));
    PreemptionPlan plan =
        PreemptionPlanner.plan(view.pending(work), view, _ -> true, new FailedSearches());
    List<Machine> places =
        plan.slots().stream()
            .flatMap(
                slot -> cluster.machines.stream().filter(each -> each.id().equals(slot.instance())))
            .toList();
    return Optional.of(
            new ExhaustiveSearch.Solution(places, plan.victims().stream().map(view::task).toList()))
        .filter(_ -> !places.isEmpty());
  }

  private PendingTasks pending(Work work) {
    PreemptionOptions.Scope ofQueue =
        work.isJob() ? PreemptionOptions.Scope.OWN_SCHEDULER : PreemptionOptions.Scope.NONE;
    PendingTasks.History history =
        cluster.preempted.contains(work)
            ? PendingTasks.History.PREEMPTED
            : PendingTasks.History.NONE;
    return new PendingTasks(
        work.name(),
        entitlement(work),
        need(work),
        rules(work),
        work.together(),
        work.kind() == Kind.GANG,
        ImmutableMultiset.of(),
        new PreemptionOptions(
            cluster.onlyJobsPreempt ? ofQueue : PreemptionOptions.Scope.ALL, false),
        work.keepsFailing() ? PendingTasks.History.FAILING : history,
        Overruns.NEVER);
  }

  private static InstanceAllocations host(Machine machine, List<Running> all) {
    Resources size = resources(machine.size());
    Instance instance =
        new Instance(
            machine.id(),
            true,
            new Instance.Agent(true, "1", "", 0),
            new Free(size.cpu(), size.memory(), new TreeSet<>(), machine.size().get(GPU) / 1_000),
            new TreeMap<>(Map.of("rack", machine.rack())),
            new TreeMap<>());
    List<Allocation> tasks =
        all.stream()
            .filter(task -> task.machine().equals(machine))
            .map(PlannerView::allocation)
            .toList();
    FreeResources free = new FreeResources(instance);
    for (Allocation task : tasks) {
      free.take(task.slot());
      free.countTasks(task.group(), 1);
    }
    return new InstanceAllocations(free.instance(), tasks);
  }

  private static Allocation allocation(Running task) {
    Work work = task.work();
    Allocation.Kind kind =
        switch (work.kind()) {
          case JOB, REQUEST -> Allocation.Kind.TASK;
          case GANG -> Allocation.Kind.GANG;
          case SERVICE -> Allocation.Kind.SERVICE;
          case DAEMON -> Allocation.Kind.DAEMON;
        };
    return new Allocation(
        task.id(),
        kind,
        work.name(),
        entitlement(work),
        Slot.of(
            task.machine().id(), need(work), task.devices().stream().map(String::valueOf).toList()),
        new Moment(NOW.millis() - 1_000L * task.ageSeconds()),
        0,
        null,
        Overruns.NEVER);
  }

  private static Resources resources(List<Integer> amounts) {
    return new Resources(amounts.get(CPU), amounts.get(MEMORY), amounts.get(GPU));
  }

  private static Need need(Work work) {
    return new Need(
        work.size().get(CPU),
        work.size().get(MEMORY),
        List.of(),
        List.of(),
        new GpuNeed(work.devices(), work.milli(), List.of()),
        List.of());
  }

  private static Rules rules(Work work) {
    return new Rules(
        work.name(), List.of(), work.isSpread(), List.of(), work.needsOneRack() ? "rack" : null);
  }

  private static Entitlement entitlement(Work work) {
    return new Entitlement(work.rank(), 0, work.share(), work.isJob() ? "jobs" : "other");
  }

  private Running task(Allocation allocation) {
    return cluster.tasks.stream()
        .filter(each -> each.id().equals(allocation.id()))
        .findAny()
        .orElseThrow();
  }

  @Override
  public Moment now() {
    return NOW;
  }

  @Override
  public long order() {
    return 1;
  }

  @Override
  public Reservations reservations() {
    return Reservations.NONE;
  }

  @Override
  public Optional<InstanceAllocations> instance(String id) {
    return Optional.of(
        instances.get(cluster.machines.stream().map(Machine::id).toList().indexOf(id)));
  }

  @Override
  public Resources usage(String share) {
    return resources(
        RESOURCES.stream()
            .map(each -> sum(cluster.tasks, task -> task.work().share().equals(share), each))
            .toList());
  }

  @Override
  public List<Allocation> gang(String group) {
    return instances.stream()
        .flatMap(each -> each.tasks().stream())
        .filter(task -> task.group().equals(group))
        .toList();
  }

  @Override
  public boolean isProtected(Allocation task) {
    return task(task).isProtected();
  }

  @Override
  public boolean isHealthy(Allocation task) {
    return true;
  }

  @Override
  public boolean yieldsToGuarantees(String group) {
    return false;
  }

  @Override
  public long spareTasks(String group) {
    List<Allocation> tasks = gang(group);
    return (long) tasks.size() - task(tasks.getFirst()).work().healthyMin();
  }

  @Override
  public Optional<Restart> restart(Allocation task) {
    return Optional.of(task(task).work())
        .filter(Work::canMove)
        .map(work -> new Restart(need(work), rules(work)));
  }
}
