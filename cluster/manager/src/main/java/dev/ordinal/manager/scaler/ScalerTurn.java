package dev.ordinal.manager.scaler;

import dev.ordinal.client.Lock;
import dev.ordinal.engine.capacity.ClusterDemand;
import dev.ordinal.engine.capacity.MachineStep;
import dev.ordinal.engine.capacity.Member;
import dev.ordinal.engine.capacity.PoolPlan;
import dev.ordinal.engine.capacity.PoolView;
import dev.ordinal.engine.capacity.ScalePlanner;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.inspect.PoolViews;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out plans while this server holds the scaler's lock. For one thread. */
final class ScalerTurn {
  private static final Logger LOG = LoggerFactory.getLogger(ScalerTurn.class);

  private final ClusterStore store;
  private final MachineDriver driver;
  private final PoolCommands commands;
  private final Lock lock;
  private final StoreClock clock;

  /** By cluster, as of {@link #demandOrder}. Reading them is costly. */
  private final Map<String, ClusterDemand> demands = new HashMap<>();

  private long demandOrder;

  ScalerTurn(ClusterStore store, MachineDriver driver, PoolCommands commands, Lock lock) {
    this.store = store;
    this.driver = driver;
    this.commands = commands;
    this.lock = lock;
    this.clock = new StoreClock(store);
  }

  /** Takes the next steps with these pools. It leaves the machines of all others as they are. */
  void round(List<MachinePool> pools) {
    Moment now = new Moment(clock.millis());
    Map<String, Member.Command> known = commands.look(now);
    prepare(pools);
    Catalog seen = store.latest();
    if (seen.order() != demandOrder) {
      demands.clear();
      demandOrder = seen.order();
    }
    Map<String, List<PoolState>> byCluster =
        pools.stream()
            .map(pool -> PoolState.of(pool, seen.on(MachinePoolRows.POOLS, pool.provider())))
            .collect(
                Collectors.groupingBy(
                    state -> state.pool().cluster(), TreeMap::new, Collectors.toList()));
    byCluster.forEach((cluster, states) -> {
      PoolViews views = new PoolViews(seen, cluster);
      List<PoolView> all =
          views.of(
              states,
              machine ->
                  new Member(
                      machine,
                      views.sighting(seen, machine, driver.instanceOf(seen, machine)),
                      known.get(machine.name())));
      all.stream()
          .filter(view -> view.whyOff().isEmpty())
          .map(PoolView::provider)
          .filter(provider -> ProviderRows.lacksStaff(seen, cluster, provider))
          .forEach(provider -> write(draft -> ProviderRows.staff(draft, cluster, provider)));
      ScalePlanner.plan(demands.computeIfAbsent(cluster, _ -> views.demand()), all, now)
          .forEach(plan -> carryOut(plan, views, now));
    });
    commands.forgetEnded();
  }

  /** Notes which pools have no settings. */
  private void prepare(List<MachinePool> pools) {
    Catalog seen = store.latest();
    List<String> providers = pools.stream().map(MachinePool::provider).toList();
    for (PoolState state : seen.all(MachinePoolRows.POOLS)) {
      String provider = state.pool().provider();
      if (providers.contains(provider)) {
        continue;
      }
      if (MachinePoolRows.machines(seen, provider).isEmpty()) {
        write(draft -> draft.delete(MachinePoolRows.POOLS, provider));
      } else if (state.configured()) {
        write(draft -> draft.put(MachinePoolRows.POOLS, provider, state.unconfigured()));
      }
    }
  }

  private void carryOut(PoolPlan plan, PoolViews views, Moment now) {
    MachinePool pool = plan.state().pool();
    Moment deadline = PoolMachine.after(now, pool.bootSeconds());
    List<String> decisions = new ArrayList<>();
    for (MachineStep step : plan.steps()) {
      if (step.deletes() && lock.isHeld()) {
        commands.start(Member.Action.DELETE, step.before().machine(), deadline);
      } else if (!step.deletes()
          && change(draft -> take(draft, step, views))
          && step.words() != null) {
        decisions.add(step.words());
      }
    }
    List<String> created = new ArrayList<>();
    for (int count = 0; count < plan.creations(); count++) {
      PoolMachine machine = PoolMachine.booting(pool, store.host().random().nextInt(), now);
      if (change(draft -> add(draft, machine)) && lock.isHeld()) {
        commands.start(Member.Action.CREATE, machine, deadline);
        created.add(machine.name());
      }
    }
    if (!created.isEmpty()) {
      decisions.add(
          "Creating %s %s: %s."
              .formatted(
                  Phrases.count(created.size(), "machine"), plan.purpose(), Phrases.some(created)));
    }
    decisions.forEach(
        each -> LOG.atInfo().addKeyValue("provider", pool.provider()).log("{}", each));
    PoolState state = plan.state().telling(decisions, now);
    if (!store.latest().on(MachinePoolRows.POOLS, pool.provider()).equals(Optional.of(state))) {
      write(draft -> draft.put(MachinePoolRows.POOLS, pool.provider(), state));
    }
  }

  private static boolean add(Draft draft, PoolMachine machine) {
    Versions.require(draft, ClusterLevel.V0_10, "A machine pool");
    boolean isFree = draft.on(MachinePoolRows.MACHINES, machine.name()).isEmpty();
    if (isFree) {
      draft.put(MachinePoolRows.MACHINES, machine.name(), machine);
    }
    return isFree;
  }

  /** A machine goes only if it is still as the plan has seen it. So no task lands on it before. */
  private boolean take(Draft draft, MachineStep step, PoolViews views) {
    PoolMachine machine = step.before().machine();
    Member.Sighting planned = step.before().seen();
    boolean drains = step.enters(PoolMachine.Phase.DRAINING);
    if ((drains || step.enters(PoolMachine.Phase.DELETING))
        && !views.sighting(draft, machine, driver.instanceOf(draft, machine)).equals(planned)) {
      return false;
    }
    String instance = planned.instance();
    if (drains && instance != null) {
      draft.put(
          machine.cluster(),
          instance,
          draft
              .instance(machine.cluster(), instance)
              .orElseThrow()
              .with(ContainerInstance.Status.DRAINING));
    }
    PoolMachine after = step.after();
    if (after == null) {
      draft.delete(MachinePoolRows.MACHINES, machine.name());
    } else {
      draft.put(MachinePoolRows.MACHINES, machine.name(), after);
    }
    return true;
  }

  private void write(Consumer<Draft> writes) {
    boolean _ =
        change(draft -> {
          writes.accept(draft);
          return true;
        });
  }

  private boolean change(Predicate<Draft> body) {
    return store.change(draft -> {
      var _ = lock.guards(draft.writes());
      return body.test(draft);
    });
  }
}
