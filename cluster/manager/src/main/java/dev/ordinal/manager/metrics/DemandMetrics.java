package dev.ordinal.manager.metrics;

import com.google.common.base.Suppliers;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.WaitingDemand;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Planner;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
        .of(
            new WaitingDemand(inspector, cluster).tasks(),
            shape -> empty.get().whyNot(shape.need(), shape.rules(), 1).isPresent())
        .forEach(
            (cause, sum) -> write(sum, page.with("cause", cause.name().toLowerCase(Locale.ROOT))));
    writePools(page);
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

  private void writePools(MetricPage page) {
    for (PoolState state : MachinePoolRows.of(seen(), cluster)) {
      MetricPage own = page.with("provider", state.pool().provider());
      List<PoolMachine> machines = MachinePoolRows.machines(seen(), state.pool().provider());
      for (PoolMachine.Phase phase : PoolMachine.Phase.values()) {
        own.with("phase", phase.word())
            .gauge(
                "provider_machines",
                machines.stream().filter(each -> each.phase() == phase).count(),
                "The machines of a pool in this phase.");
      }
      own.gauge(
          "provider_machines_max", state.pool().max(), "The most machines that the pool may have.");
      own.gauge(
          "provider_failures",
          Optional.ofNullable(state.trouble()).map(PoolState.Trouble::failures).orElse(0),
          "How often new machines have failed since the last one joined.");
    }
  }

  private List<String> idleInstances() {
    Predicate<Placed> isWork = new WaitingDemand(inspector, cluster).isWork();
    Reservations reserved = ReservationRows.in(seen(), cluster);
    return seen().instanceStates(cluster).stream()
        .filter(state ->
            state.instance().isRegistered()
                && state.agentConnected()
                && reserved.on(state.id()).isEmpty())
        .filter(state -> state.tasks().stream().noneMatch(isWork))
        .map(InstanceState::id)
        .toList();
  }
}
