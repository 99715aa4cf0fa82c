package dev.ordinal.manager.audit;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ContainerInstance.Status;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The rows about one container instance, and the demands of its tasks. */
final class Machine {
  private final String name;
  private final GpuLedger gpus;
  private @Nullable ContainerInstance instance;
  private boolean connected;
  private long freeCpu;
  private long freeMemory;

  /** The task that uses each port, by {@code tcp/80}, without ports of the system. */
  private final SortedMap<String, String> ports = new TreeMap<>();

  /** The IDs of the tasks that the instance's rows name. */
  private final SortedSet<String> placed = new TreeSet<>();

  /** Tasks that have not stopped, by ID. */
  private final SortedMap<String, Demand> demands = new TreeMap<>();

  Machine(String name) {
    this.name = name;
    this.gpus = new GpuLedger(name);
  }

  void register(@Nullable ContainerInstance now) {
    instance = now;
  }

  void connect(boolean now) {
    connected = now;
  }

  /**
   * Sets what is free of {@code resource}, {@code cpu} or {@code memory}; null: the counter is
   * gone.
   */
  void free(String resource, @Nullable Content left) {
    long amount = left instanceof Counter(long value, _, _) ? value : 0;
    if (resource.equals("cpu")) {
      freeCpu = amount;
    } else {
      freeMemory = amount;
    }
  }

  void port(String port, @Nullable Content owner) {
    if (owner instanceof Value task && !task.text().isEmpty()) {
      ports.put(port, task.text());
    } else {
      ports.remove(port);
    }
  }

  void gpu(String hash, @Nullable Content row) {
    gpus.row(hash, row);
  }

  void place(String task, boolean isPlaced) {
    boolean _ = isPlaced ? placed.add(task) : placed.remove(task);
  }

  /** Null: the task has stopped. */
  void demand(String task, @Nullable Demand demand) {
    demands.compute(task, (_, _) -> demand);
  }

  /** Whether the instance is registered. */
  boolean isThere() {
    return instance != null && instance.isRegistered();
  }

  boolean takesTasks() {
    return instance != null && instance.status() == Status.ACTIVE && connected;
  }

  /** Adds the rules that this instance breaks. */
  void check(Findings found) {
    if (!isThere() && !demands.isEmpty()) {
      found.add(
          RuleViolation.Kind.PLACE, "%s is gone, and tasks are there: %s", name, demands.keySet());
    }
    if (!placed.equals(demands.keySet())) {
      found.add(
          RuleViolation.Kind.PLACE,
          "the rows of %s name the tasks %s, it has %s",
          name,
          placed,
          demands.keySet());
    }
    check(Resource.CPU, freeCpu, Demand::cpu, found);
    check(Resource.MEMORY, freeMemory, Demand::memory, found);
    checkPorts(found);
    gpus.check(demands, found);
  }

  private void check(String resource, long free, ToLongFunction<Demand> demand, Findings found) {
    long all = instance != null && isThere() ? instance.registered(resource) : 0;
    long demanded = demands.values().stream().mapToLong(demand).sum();
    if (free < 0 || free + demanded != all) {
      found.add(
          RuleViolation.Kind.ROOM,
          "%s has %s %s, of which %s are free and %s demanded",
          name,
          all,
          resource,
          free,
          demanded);
    }
  }

  /** Adds the rules that the start of a task breaks. */
  void checkStart(String task, Findings found) {
    Demand demand = demands.get(task);
    if (demand != null && instance != null) {
      gpus.checkStart(task, demand, instance, found);
    }
  }

  boolean has(String task) {
    return demands.containsKey(task);
  }

  /** Whether the slots' part is still free, of each resource that a new task has taken. */
  boolean leaves(List<Slot> slots, Demand taken, Resources coming) {
    return (taken.cpu() == 0 || freeCpu + coming.cpu() >= slots.stream().mapToLong(Slot::cpu).sum())
        && (taken.memory() == 0
            || freeMemory + coming.memory() >= slots.stream().mapToLong(Slot::memory).sum())
        && taken.gpus().stream().allMatch(gpu -> leavesGpu(slots, gpu))
        && slots.stream()
            .flatMap(slot -> slot.ports().stream())
            .noneMatch(port ->
                taken
                    .ports()
                    .contains(
                        port.protocol().name().toLowerCase(Locale.ROOT) + "/" + port.number()));
  }

  private boolean leavesGpu(List<Slot> slots, String gpu) {
    long used = demands.values().stream().mapToLong(demand -> demand.milliOf(gpu)).sum();
    long reserved =
        slots.stream().filter(slot -> slot.gpus().contains(gpu)).mapToLong(Slot::gpuMilli).sum();
    return used + reserved <= Gpu.WHOLE;
  }

  /** Compares pairs of port and task, so a port that two tasks demand is always found. */
  private void checkPorts(Findings found) {
    SortedSet<String> owned = new TreeSet<>();
    ports.forEach((port, task) -> owned.add(port + " " + task));
    SortedSet<String> demanded = new TreeSet<>();
    demands.forEach(
        (task, demand) -> demand.ports().forEach(port -> demanded.add(port + " " + task)));
    if (!owned.equals(demanded)) {
      found.add(
          RuleViolation.Kind.PORT, "%s gave ports %s, demanded are %s", name, owned, demanded);
    }
  }
}
