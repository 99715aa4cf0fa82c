package dev.ordinal.manager.reservation;

import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what is free on an instance while slots are taken and released. Amounts may fall below 0.
 */
public final class FreeResources {
  private final Instance base;
  private final SequencedMap<String, Integer> gpus = new LinkedHashMap<>();
  private final Map<Port, Integer> portUsers = new TreeMap<>();

  /** Null while they are those of the base. */
  private @Nullable SortedMap<String, Integer> groups;

  private long cpu;
  private long memory;

  public FreeResources(Instance base) {
    this.base = base;
    this.cpu = base.free().cpu();
    this.memory = base.free().memory();
    base.free().devices().forEach(gpu -> gpus.put(gpu.id(), gpu.freeMilli()));
    base.free().takenPorts().forEach(port -> portUsers.put(port, 1));
  }

  public void take(Slot slot) {
    add(slot, 1);
  }

  public void release(Slot slot) {
    add(slot, -1);
  }

  /** Changes the number of tasks that a group has on the instance. */
  public void countTasks(String group, int more) {
    if (groups == null) {
      groups = new TreeMap<>(base.groups());
    }
    count(groups, group, more);
  }

  private void add(Slot slot, int sign) {
    cpu -= sign * slot.cpu();
    memory -= sign * slot.memory();
    for (Port port : slot.ports()) {
      count(portUsers, port, sign);
    }
    for (String id : slot.gpus()) {
      gpus.computeIfPresent(id, (_, free) -> free - sign * slot.gpuMilli());
    }
  }

  private static <K> void count(Map<K, Integer> counts, K key, int more) {
    if (counts.merge(key, more, Integer::sum) <= 0) {
      counts.remove(key);
    }
  }

  /** Returns what is free of a slot. Each GPU is a part of its own. */
  List<Slot> freePartsOf(Slot slot) {
    List<Slot> parts = new ArrayList<>();
    List<Port> ports = slot.ports().stream().filter(port -> !portUsers.containsKey(port)).toList();
    parts.add(
        new Slot(
            base.id(),
            within(cpu, slot.cpu()),
            within(memory, slot.memory()),
            ports,
            List.of(),
            0));
    for (String id : slot.gpus()) {
      parts.add(
          new Slot(
              base.id(),
              0,
              0,
              List.of(),
              List.of(id),
              (int) within(gpus.getOrDefault(id, 0), slot.gpuMilli())));
    }
    return parts;
  }

  private static long within(long free, long wanted) {
    return Math.max(0, Math.min(free, wanted));
  }

  /** Puts the GPUs last that were unused at first, so that new slots leave them to others. */
  public void preferBusyGpus() {
    base.free().devices().stream()
        .filter(Gpu::isUnused)
        .forEach(gpu -> gpus.putLast(gpu.id(), gpus.getOrDefault(gpu.id(), 0)));
  }

  /** Returns whether all of these slots are free together. */
  public boolean hasFree(List<Slot> slots) {
    boolean areFree = true;
    for (Slot slot : slots) {
      areFree &= hasFree(slot);
      take(slot);
    }
    slots.forEach(this::release);
    return areFree;
  }

  private boolean hasFree(Slot slot) {
    return within(cpu, slot.cpu()) == slot.cpu()
        && within(memory, slot.memory()) == slot.memory()
        && slot.ports().stream().noneMatch(portUsers::containsKey)
        && slot.gpus().stream().allMatch(id -> gpus.getOrDefault(id, 0) >= slot.gpuMilli());
  }

  /** Returns the instance with these free resources. No amount is below 0. */
  public Instance instance() {
    List<Gpu> devices = new ArrayList<>();
    gpus.forEach((id, free) -> devices.add(new Gpu(id, Math.clamp(free, 0, Gpu.WHOLE))));
    Free free =
        new Free(Math.max(0, cpu), Math.max(0, memory), new TreeSet<>(portUsers.keySet()), devices);
    return new Instance(
        base.id(),
        base.takesTasks(),
        base.agent(),
        free,
        base.attributes(),
        groups == null ? base.groups() : groups,
        base.gpuTasks());
  }
}
