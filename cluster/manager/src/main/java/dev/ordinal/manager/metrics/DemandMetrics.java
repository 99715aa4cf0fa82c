package dev.ordinal.manager.metrics;

import com.google.common.base.Suppliers;
import com.google.common.collect.Streams;
import dev.ordinal.engine.provisioning.RequestQueue;
import dev.ordinal.engine.queue.CatalogHeads;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.engine.queue.plan.UnmetDemand.Tasks;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.JobWaits;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Planner;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The metrics for a scaler of machines: what waits and why, and which instances are idle. */
record DemandMetrics(Inspector inspector, String cluster) {
  private Catalog seen() {
    return inspector.catalog();
  }

  void write(MetricPage page) {
    Supplier<EmptyCluster> empty = Suppliers.memoize(() -> new EmptyCluster(seen(), cluster));
    new UnmetDemand(
            Sharing.policy(seen(), cluster),
            share -> Sharing.usage(seen(), cluster, share),
            new Planner(seen().fleet(cluster), new Random(0)))
        .of(waiting(), shape -> empty.get().whyNot(shape.need(), shape.rules(), 1).isPresent())
        .forEach(
            (cause, sum) -> write(sum, page.with("cause", cause.name().toLowerCase(Locale.ROOT))));
    List<String> idle = idleInstances();
    page.gauge(
        "cluster_idle_instances", idle.size(), "Connected instances with no work but daemons.");
    idle.forEach(id ->
        page.with("container_instance", id)
            .gauge("instance_idle", 1, "The instance has no work but daemons."));
  }

  private static void write(UnmetDemand.Sum sum, MetricPage page) {
    page.gauge("demand_tasks", sum.tasks(), "Tasks that wait for this cause.");
    page.gauge(
        "demand_cpu_cores",
        (double) sum.amount().cpu() / TaskTotals.UNITS_A_CORE,
        "The CPU that the waiting tasks ask for.");
    page.gauge(
        "demand_memory_bytes",
        sum.amount().memory() << 20,
        "The memory that the waiting tasks ask for.");
    page.gauge(
        "demand_gpus",
        (double) sum.amount().gpuMilli() / Gpu.WHOLE,
        "The GPUs that the waiting tasks ask for.");
  }

  /** Daemons are left out, as another instance would not help them. */
  private List<Tasks> waiting() {
    RequestQueue requests = new RequestQueue(seen(), cluster);
    return Streams.concat(
            seen()
                .services(cluster)
                .filter(service -> service.isActive() && !service.isDaemon())
                .flatMap(service ->
                    seen()
                        .documents()
                        .unreadable()
                        .tolerating(service::serviceArn, () -> missing(service))
                        .stream()),
            requests.units().stream()
                .flatMap(unit -> requests.backlog().work(unit.owner()).stream())
                .map(Tasks::of),
            JobWaits.PROVIDER.stream().flatMap(jobs -> jobs.demand(seen(), cluster)),
            CatalogHeads.work(seen(), cluster)
                .filter(work -> work.owner().startsWith(Entitlement.KIT_GROUP))
                .map(Tasks::of))
        .toList();
  }

  /** A deployment that is stuck needs capacity for one task to go on. */
  private Optional<Tasks> missing(Service service) {
    ServiceStanding standing =
        inspector.standing(service, seen().liveTasks(cluster, service.group()));
    WaitReason reason = standing.waitReason();
    boolean isStuck =
        reason instanceof WaitReason.NoPlace || reason instanceof WaitReason.AtCeiling;
    int count =
        Math.max(isStuck ? 1 : 0, standing.desired() - standing.running() - standing.pending());
    if (count == 0) {
      return Optional.empty();
    }
    ServiceDemand demand = ServiceRecords.demand(seen(), service);
    return Optional.of(
        new Tasks(
            new Shape(
                ServiceRecords.entitlement(seen(), service),
                demand.need(),
                demand.rulesWith(
                    FeatureRows.of(seen(), service, standing.managed().revision().id())),
                1,
                Overruns.NEVER),
            count,
            reason instanceof WaitReason.Failing
                || StorageWait.of(reason).isPresent()
                || standing.managed().isHalted()));
  }

  private List<String> idleInstances() {
    Set<String> daemons =
        seen()
            .services(cluster)
            .filter(Service::isDaemon)
            .map(Service::group)
            .collect(Collectors.toSet());
    Reservations reserved = ReservationRows.in(seen(), cluster);
    return seen().instanceStates(cluster).stream()
        .filter(state ->
            state.instance().isRegistered()
                && state.agentConnected()
                && reserved.on(state.id()).isEmpty())
        .filter(state ->
            state.tasks().stream()
                .map(Placed::group)
                .allMatch(group ->
                    daemons.contains(group)
                        || Entitlement.ofGroup(group).equals(Entitlement.OF_DAEMON)))
        .map(InstanceState::id)
        .toList();
  }
}
