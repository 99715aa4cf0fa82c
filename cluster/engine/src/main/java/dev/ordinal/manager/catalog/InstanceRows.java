package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rows that make up the state of one instance. Every task changes the counters and the list of
 * tasks, so these can be replaced one by one.
 *
 * @param placed the rows of its tasks, by key
 * @param tasks their content, in the same order
 */
record InstanceRows(
    Setting setting,
    @Nullable Row cpu,
    @Nullable Row memory,
    List<Gpu> gpus,
    List<Row> placed,
    List<Placed> tasks) {
  /**
   * The part that most tasks do not change.
   *
   * @param version the order ID of its last change
   * @param gpuKeys the keys of the rows of its GPUs, in their order
   */
  record Setting(
      String cluster,
      String id,
      ContainerInstance instance,
      long version,
      boolean isConnected,
      SortedSet<Port> ports,
      List<Key> gpuKeys) {}

  /** Reads all rows of the instance whose record is {@code row}. */
  static InstanceRows read(ReadView view, Documents documents, String cluster, Row row) {
    String id = Keys.last(row.key());
    Optional<Row> agent = view.get(Keys.AGENTS.key(cluster, id));
    long version = Math.max(version(row), version(agent.orElse(null)));
    SortedSet<Port> ports = new TreeSet<>();
    for (Row taken : view.scan(Keys.PORTS.under(cluster, id)).toList()) {
      ports.add(port(taken.key()));
      version = Math.max(version, version(taken));
    }
    ContainerInstance instance = documents.read(row, ContainerInstance.class);
    List<Key> gpuKeys = new ArrayList<>();
    List<Gpu> gpus = new ArrayList<>();
    for (String gpu : instance.gpuIds()) {
      gpuKeys.add(Keys.gpu(cluster, id, gpu));
      gpus.add(new Gpu(gpu, Gpus.freeMilli(view.get(gpuKeys.getLast()).orElse(null))));
    }
    List<Row> placed = view.scan(Keys.PLACED.under(cluster, id)).toList();
    return new InstanceRows(
        new Setting(cluster, id, instance, version, agent.isPresent(), ports, gpuKeys),
        view.get(Keys.freeCpu(cluster, id)).orElse(null),
        view.get(Keys.freeMemory(cluster, id)).orElse(null),
        List.copyOf(gpus),
        placed,
        placed.stream().map(each -> documents.read(each, Placed.class)).toList());
  }

  static Port port(Key key) {
    List<String> parts = Keys.parts(key);
    Port.Protocol protocol =
        Port.Protocol.valueOf(parts.get(parts.size() - 2).toUpperCase(Locale.ROOT));
    return new Port(protocol, Integer.parseInt(parts.getLast()));
  }

  private static long version(@Nullable Row row) {
    return row == null ? 0 : row.modifiedAt().value();
  }

  private static long amount(@Nullable Row counter) {
    return counter == null ? 0 : counter.counter().value();
  }

  /** Replaces the counter of {@code resource}, which is the last part of its key. */
  InstanceRows withFree(String resource, @Nullable Row counter) {
    return switch (resource) {
      case Keys.CPU -> new InstanceRows(setting, counter, memory, gpus, placed, tasks);
      case Keys.MEMORY -> new InstanceRows(setting, cpu, counter, gpus, placed, tasks);
      default -> this;
    };
  }

  /** Replaces the row of a GPU. That of a GPU which is no longer registered changes nothing. */
  InstanceRows withGpu(Key key, @Nullable Row row) {
    int index = setting.gpuKeys().indexOf(key);
    if (index < 0) {
      return this;
    }
    List<Gpu> now = new ArrayList<>(gpus);
    now.set(index, new Gpu(gpus.get(index).id(), Gpus.freeMilli(row)));
    return new InstanceRows(setting, cpu, memory, List.copyOf(now), placed, tasks);
  }

  private int indexOf(Key task) {
    return Collections.binarySearch(Lists.transform(placed, Row::key), task);
  }

  Optional<Placed> task(Key key) {
    int index = indexOf(key);
    return index < 0 ? Optional.empty() : Optional.of(tasks.get(index));
  }

  /** Adds or replaces the row of a task, or removes it if {@code row} is null. */
  InstanceRows withTask(Key key, @Nullable Row row, Documents documents) {
    List<Row> rows = new ArrayList<>(placed);
    List<Placed> content = new ArrayList<>(tasks);
    int index = indexOf(key);
    if (index >= 0) {
      rows.remove(index);
      content.remove(index);
    }
    if (row != null) {
      int place = index >= 0 ? index : -index - 1;
      rows.add(place, row);
      content.add(place, documents.read(row, Placed.class));
    }
    return new InstanceRows(setting, cpu, memory, gpus, rows, List.copyOf(content));
  }

  InstanceState state() {
    long version = Math.max(setting.version(), version(cpu));
    for (Row row : placed) {
      version = Math.max(version, version(row));
    }
    return new InstanceState(
        setting.cluster(),
        setting.id(),
        setting.instance(),
        version,
        setting.isConnected(),
        new Free(amount(cpu), amount(memory), setting.ports(), gpus),
        tasks,
        gpus.isEmpty() ? List.of() : gpus.stream().filter(Gpu::isUnused).map(Gpu::id).toList());
  }
}
