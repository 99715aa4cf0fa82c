package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.inspect.PoolReport;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.scaler.MachineDriver;
import dev.ordinal.manager.scaler.Scaler;
import dev.ordinal.manager.testing.SimulatedEcs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Creates and deletes simulated instances for scalers. Machines boot only in its own methods. */
public final class SimulatedCloud implements MachineDriver {
  public static final Duration BOOT = Duration.ofMinutes(2);

  private final SimulatedCluster cluster;
  private final Map<String, MachinePool> pools = new TreeMap<>();

  /** The machines that cost money, by name. */
  private final Map<String, Rented> rented = new TreeMap<>();

  private final Map<String, SimulatedInstance> booted = new HashMap<>();
  private final Deque<Fate> creations = new ArrayDeque<>();
  private final Deque<Fate> deletions = new ArrayDeque<>();
  private final List<String> created = new ArrayList<>();
  private final List<String> interrupted = new ArrayList<>();
  private UnaryOperator<InstanceSpec> deviation = spec -> spec;
  private Duration paid = Duration.ZERO;
  private int peak;

  /** What becomes of a command. */
  public enum Fate {
    WORKS,
    /** It has no effect. */
    FAILS,
    /** It has its effect, but never ends. Its machine does not join. */
    HANGS,
    NEVER_JOINS,
    /** It fails, and the machine comes into being five minutes later all the same. */
    JOINS_LATE,
    /** The same, but the machine never joins. */
    APPEARS_LATE
  }

  private record Rented(MachinePool pool, Instant since, Instant joins) {}

  public SimulatedCloud(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns a pool that waits 10 minutes for a machine, and keeps an idle one for 5 minutes. */
  public static MachinePool pool(String provider, int min, int max, MachinePool.Size size) {
    return new MachinePool(provider, "default", min, max, size, 600, 300);
  }

  /**
   * Sets a pool, and gives the cluster its provider with these further fields of managed scaling.
   */
  public void add(MachinePool pool, String fields) {
    set(pool);
    SimulatedEcs ecs = new SimulatedEcs(cluster);
    ecs.call(
        "CreateCapacityProvider",
        "{'name': '%s', 'autoScalingGroupProvider': {'managedScaling': {'status': 'ENABLED'%s}}}"
            .formatted(pool.provider(), fields));
    List<String> all = new ArrayList<>(cluster.catalog().settings("default").capacityProviders());
    all.add(pool.provider());
    cluster.call(
        "PutClusterCapacityProviders", Map.of("cluster", "default", "capacityProviders", all));
  }

  public void set(MachinePool pool) {
    pools.put(pool.provider(), pool);
  }

  public void unset(String provider) {
    pools.remove(provider);
  }

  /** Starts the scaler of one more server. */
  public Program startScaler() {
    String name = "s" + cluster.schedulers().size();
    return cluster.launch(
        name,
        (_, store, _) ->
            new SimulatedScheduler.Started(
                () -> store.figures(name, null),
                Collections::emptySortedMap,
                Scaler.start(store, this, name)::close));
  }

  public void nextCreations(Fate... fates) {
    creations.addAll(List.of(fates));
  }

  public void nextDeletions(Fate... fates) {
    deletions.addAll(List.of(fates));
  }

  /** Makes new machines differ from their pool's settings. */
  public void deviate(UnaryOperator<InstanceSpec> change) {
    deviation = change;
  }

  @Override
  public List<MachinePool> pools() {
    return List.copyOf(pools.values());
  }

  @Override
  public void create(PoolMachine machine) throws IOException, InterruptedException {
    assertThat(created).doesNotContain(machine.name());
    created.add(machine.name());
    Fate fate = Objects.requireNonNullElse(creations.poll(), Fate.WORKS);
    if (fate == Fate.JOINS_LATE || fate == Fate.APPEARS_LATE) {
      var _ =
          cluster
              .loop()
              .world()
              .at(cluster.now().plusSeconds(300), () -> rent(machine, fate == Fate.JOINS_LATE));
      throw new IOException("exited with 1");
    }
    if (fate != Fate.FAILS) {
      rent(machine, fate == Fate.WORKS);
    }
    end(fate, machine);
  }

  private void rent(PoolMachine machine, boolean joins) {
    Instant now = cluster.now();
    rented.put(
        machine.name(),
        new Rented(
            Objects.requireNonNull(pools.get(machine.provider())),
            now,
            joins ? now.plus(BOOT) : Instant.MAX));
    peak = Math.max(peak, rented.size());
  }

  private void end(Fate fate, PoolMachine machine) throws IOException, InterruptedException {
    if (fate == Fate.FAILS) {
      throw new IOException("exited with 1");
    }
    try {
      cluster
          .loop()
          .world()
          .await(
              fate == Fate.HANGS
                  ? new CompletableFuture<>()
                  : CompletableFuture.completedFuture(true));
    } catch (InterruptedException killed) {
      interrupted.add(machine.name());
      throw killed;
    }
  }

  @Override
  public void delete(PoolMachine machine) throws IOException, InterruptedException {
    Fate fate = Objects.requireNonNullElse(deletions.poll(), Fate.WORKS);
    if (fate != Fate.FAILS) {
      Optional.ofNullable(rented.remove(machine.name()))
          .ifPresent(each -> paid = paid.plus(each.since.until(cluster.now())));
      lose(machine.name());
    }
    end(fate, machine);
  }

  /** Switches a machine off, and removes it as servers remove an ephemeral worker. */
  public void lose(String name) {
    SimulatedInstance instance = booted.get(name);
    if (instance != null && cluster.catalog().registered("default", instance.id()).isPresent()) {
      instance.powerOff();
      cluster.call(
          "DeregisterContainerInstance",
          Map.of("containerInstance", instance.arn(), "force", true));
    }
  }

  @Override
  public Optional<String> instanceOf(Catalog seen, PoolMachine machine) {
    return Optional.ofNullable(booted.get(machine.name())).map(SimulatedInstance::id);
  }

  /** Lets the machines join whose time has come. Returns when the next one will. */
  public Instant boot() {
    Instant next = Instant.MAX;
    for (String name : List.copyOf(rented.keySet())) {
      Rented machine = rented.get(name);
      if (machine == null || booted.containsKey(name)) {
        continue;
      }
      if (machine.joins.isAfter(cluster.now())) {
        next = Comparators.min(next, machine.joins);
      } else {
        MachinePool.Size size = machine.pool.size();
        InstanceSpec spec =
            InstanceSpec.of(size.cpu(), size.memory())
                .withGpus(size.gpus())
                .withName(name)
                .withAttribute(CapacityProvider.ATTRIBUTE, machine.pool.provider());
        booted.put(name, cluster.addInstance(deviation.apply(spec)));
      }
    }
    return next;
  }

  private void requireRecords() {
    List<String> before = machines();
    List<String> recorded = MachinePoolRows.MACHINES.names(cluster.catalog(), "").toList();
    assertThat(recorded)
        .as("the recorded machines")
        .containsAll(before.stream().filter(rented::containsKey).toList());
  }

  /** Lets time pass, and fails if a machine has no record. */
  public void advance(Duration time) {
    Instant end = cluster.now().plus(time);
    while (cluster.now().isBefore(end)) {
      cluster.advance(Comparators.min(Duration.ofSeconds(5), cluster.now().until(end)));
      var _ = boot();
      requireRecords();
    }
  }

  /** Lets time pass until the condition holds, for at most two hours. */
  public void advanceUntil(BooleanSupplier condition) {
    Instant end = cluster.now().plus(Duration.ofHours(2));
    while (!condition.getAsBoolean()) {
      assertThat(cluster.now())
          .as(
              "the condition never held; the pools: %s",
              PoolReport.all(cluster.catalog(), "default"))
          .isBefore(end);
      advance(Duration.ofSeconds(5));
    }
  }

  /** The names of the machines that exist. */
  public List<String> machines() {
    return List.copyOf(rented.keySet());
  }

  /** The names with which the command to create a machine has run. */
  public List<String> created() {
    return List.copyOf(created);
  }

  /** The names whose commands a scaler has interrupted. */
  public List<String> interrupted() {
    return List.copyOf(interrupted);
  }

  /** The lifetimes of all deleted machines. */
  public Duration paid() {
    return paid;
  }

  /** The most machines that have existed at once. */
  public int peak() {
    return peak;
  }
}
