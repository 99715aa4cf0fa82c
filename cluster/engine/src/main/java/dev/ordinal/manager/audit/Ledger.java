package dev.ordinal.manager.audit;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Value;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDetails;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The state of all clusters, built from the rows in the journal (cluster/README.md lists the keys).
 */
final class Ledger {
  private final JsonMapper mapper = Times.MILLIS.mapper();

  /** By {@code CLUSTER/ID}. */
  private final SortedMap<String, Machine> machines = new TreeMap<>();

  /** By {@code CLUSTER/ID}. */
  private final SortedMap<String, Task> tasks = new TreeMap<>();

  /** By {@code CLUSTER/GROUP}. */
  private final SortedMap<String, Service> services = new TreeMap<>();

  /** How many tasks are to run, by {@code CLUSTER/GROUP}. */
  private final SortedMap<String, Integer> toRun = new TreeMap<>();

  /** The instance of each stopping task, by {@code CLUSTER/GROUP}. */
  private final ListMultimap<String, String> stopping =
      MultimapBuilder.treeKeys().arrayListValues().build();

  /** The lost instances of each service, likewise. */
  private final SetMultimap<String, String> lost =
      MultimapBuilder.treeKeys().treeSetValues().build();

  /** By ARN. */
  private final SortedMap<String, TaskDefinition> definitions = new TreeMap<>();

  /** The stored counters that are not 0, by {@code CLUSTER/NAME}. */
  private final SortedMap<String, Long> counters = new TreeMap<>();

  /** The real numbers, likewise. */
  private final SortedMap<String, Long> counted = new TreeMap<>();

  /** A task before and after a transaction; null: it did not exist. */
  record TaskChange(String cluster, @Nullable Task before, @Nullable Task after) {
    /** Whether it is new. */
    boolean isStart() {
      return before == null;
    }
  }

  /** The tasks and instances that a transaction changed. */
  record Touched(List<TaskChange> tasks, SortedSet<String> machines) {}

  /** Applies the changes of a transaction. */
  Touched apply(List<Change> changes) {
    Touched touched = new Touched(new ArrayList<>(), new TreeSet<>());
    for (Change change : changes) {
      List<String> key = List.of(change.key().text().split("/", -1));
      Content content = change.content();
      switch (key.get(1)) {
        case "definitions" -> define(read(content, TaskDefinition.class));
        case "counts" -> put(counters, key.get(2) + "/" + key.get(3), number(content));
        case "services" -> serve(key, read(content, Service.class));
        case "service-details" -> lose(key, read(content, ServiceDetails.class));
        case "tasks" -> touched.tasks().add(change(key, read(content, Task.class), touched));
        case "instances", "agents", "free", "ports", "gpus", "placed" -> {
          String name = key.get(2) + "/" + key.get(3);
          touched.machines().add(name);
          tell(key, content, machine(name));
        }
        default -> {} // Not part of a cluster.
      }
    }
    return touched;
  }

  <T> @Nullable T read(@Nullable Content content, Class<T> type) {
    return content instanceof Value value ? mapper.readValue(value.toBytes(), type) : null;
  }

  private static long number(@Nullable Content content) {
    return content instanceof Counter counter ? counter.value() : 0;
  }

  private static void put(SortedMap<String, Long> counts, String name, long count) {
    counts.compute(name, (_, _) -> count == 0 ? null : count);
  }

  private void count(String cluster, String what, int more) {
    String name = cluster + "/" + what;
    put(counted, name, counted.getOrDefault(name, 0L) + more);
  }

  private void define(@Nullable TaskDefinition definition) {
    if (definition != null) {
      definitions.put(definition.taskDefinitionArn(), definition);
    }
  }

  private void serve(List<String> key, @Nullable Service now) {
    String name = key.get(2) + "/service:" + key.get(3);
    Service before = now == null ? services.remove(name) : services.put(name, now);
    boolean was = before != null && before.status() == Service.Status.ACTIVE;
    boolean is = now != null && now.status() == Service.Status.ACTIVE;
    count(key.get(2), "services", (is ? 1 : 0) - (was ? 1 : 0));
  }

  private void lose(List<String> key, @Nullable ServiceDetails details) {
    lost.replaceValues(
        key.get(2) + "/service:" + key.get(3),
        details == null ? List.of() : details.lostInstances());
  }

  private void tell(List<String> key, @Nullable Content content, Machine machine) {
    switch (key.get(1)) {
      case "agents" -> machine.connect(content != null);
      case "free" -> machine.free(key.get(4), content);
      case "ports" -> machine.port(key.get(4) + "/" + key.get(5), content);
      case "gpus" -> machine.gpu(key.get(4), content);
      case "placed" -> machine.place(key.get(4), content != null);
      default -> {
        int before = machine.isThere() ? 1 : 0;
        machine.register(read(content, ContainerInstance.class));
        count(key.get(2), "instances", (machine.isThere() ? 1 : 0) - before);
      }
    }
  }

  private TaskChange change(List<String> key, @Nullable Task after, Touched touched) {
    String cluster = key.get(2);
    String id = key.get(3);
    String name = cluster + "/" + id;
    Task before = after == null ? tasks.remove(name) : tasks.put(name, after);
    if (before != null) {
      note(cluster, before, -1);
      machine(placeOf(cluster, before)).demand(id, null);
    }
    if (after != null) {
      note(cluster, after, 1);
      machine(placeOf(cluster, after)).demand(id, demand(after));
      touched.machines().add(placeOf(cluster, after));
    }
    return new TaskChange(cluster, before, after);
  }

  /** Null if the task has stopped. */
  @Nullable Demand demand(Task task) {
    TaskDefinition definition = definitions.get(task.taskDefinitionArn());
    return task.progress().isStopped() || definition == null ? null : Demand.of(task, definition);
  }

  private void note(String cluster, Task task, int more) {
    if (!task.progress().isStopped()) {
      TaskStatus status = task.progress().lastStatus();
      count(cluster, status.name().toLowerCase(Locale.ROOT), more);
    }
    if (!task.progress().isToStop()) {
      toRun.merge(cluster + "/" + task.group(), more, Integer::sum);
    } else if (!task.progress().isStopped()) {
      List<String> instances = stopping.get(cluster + "/" + task.group());
      if (more > 0) {
        instances.add(task.instanceId());
      } else {
        instances.remove(task.instanceId());
      }
    }
  }

  /** The name of the instance that {@code task} is on. */
  static String placeOf(String cluster, Task task) {
    return cluster + "/" + task.instanceId();
  }

  /** Returns the instance; a new, empty one if no row has named it yet. */
  Machine machine(String name) {
    return machines.computeIfAbsent(name, Machine::new);
  }

  /** The service that {@code task} belongs to. */
  Optional<Service> service(String cluster, Task task) {
    return Optional.ofNullable(services.get(cluster + "/" + task.group()));
  }

  /** How many tasks of the group of {@code task} are to run. */
  int toRun(String cluster, Task task) {
    return toRun.getOrDefault(cluster + "/" + task.group(), 0);
  }

  /** How many tasks of that group are stopping, and are not lost. */
  int stopping(String cluster, Task task) {
    String group = cluster + "/" + task.group();
    return Math.toIntExact(
        stopping.get(group).stream().filter(id -> !lost.containsEntry(group, id)).count());
  }

  /** The stored counters that are not 0. */
  SortedMap<String, Long> counters() {
    return counters;
  }

  /** The real numbers that are not 0. */
  SortedMap<String, Long> counted() {
    return counted;
  }
}
