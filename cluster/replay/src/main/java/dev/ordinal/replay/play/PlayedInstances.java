package dev.ordinal.replay.play;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import dev.ordinal.demo.stored.ClusterSetup;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The instances of the trace during one run. They are rows without agents, as in the demo. */
final class PlayedInstances {
  private static final int ID_DIGITS = String.valueOf(Trace.INSTANCES_MAX).length();

  private final SimulatedCluster cluster;
  private final PlayedStore store;
  private final Map<String, String> idsByName = new HashMap<>();
  private final SortedMap<String, TraceInstance> byId = new TreeMap<>();
  private final Consumer<String> evict;

  /** Holds the status to which each lost instance returns, by ID. */
  private final Map<String, ContainerInstance.Status> lost = new HashMap<>();

  /**
   * IDs sort in the order of the trace, because the planner breaks ties by ID.
   *
   * @param evict ends the tasks of the instance with this ID
   */
  PlayedInstances(
      SimulatedCluster cluster, PlayedStore store, Trace trace, Consumer<String> evict) {
    this.evict = evict;
    this.cluster = cluster;
    this.store = store;
    for (TraceInstance instance : trace.instances()) {
      String id = "i" + Strings.padStart(String.valueOf(byId.size()), ID_DIGITS, '0');
      idsByName.put(instance.name(), id);
      byId.put(id, instance);
    }
  }

  /** Adds the instances that are there from the start, and gives all changes to {@code later}. */
  void plan(BiConsumer<Long, Runnable> later) {
    add(Maps.filterValues(byId, each -> each.registered().from() == 0));
    byId.forEach((id, instance) -> {
      Period registered = instance.registered();
      if (registered.from() > 0) {
        later.accept(registered.from(), () -> add(Map.of(id, instance)));
      }
      for (Period closed : instance.closed()) {
        later.accept(closed.from(), () -> setStatus(id, ContainerInstance.Status.DRAINING));
        later.accept(closed.until(), () -> setStatus(id, ContainerInstance.Status.ACTIVE));
      }
      later.accept(
          registered.until(),
          () -> {
            lost.remove(id);
            setStatus(id, ContainerInstance.Status.DRAINING);
            evict.accept(id);
            setStatus(id, ContainerInstance.Status.INACTIVE);
          });
    });
  }

  /** Lets an instance fail, if possible one with tasks. Returns the step that brings it back. */
  Runnable loseOne(RandomGenerator random) {
    Catalog seen = store.catalog();
    List<String> ids = new ArrayList<>(byId.keySet());
    Collections.shuffle(ids, random);
    ids.stream()
        .filter(id -> seen.registered(cluster.name(), id).isPresent())
        .min(Comparator.comparing(id -> seen.tasksOn(cluster.name(), id).isEmpty()))
        .ifPresent(id -> {
          setStatus(id, ContainerInstance.Status.DRAINING);
          lost.put(id, seen.instance(cluster.name(), id).orElseThrow().status());
          evict.accept(id);
        });
    return () -> {
      Map<String, ContainerInstance.Status> returning = new TreeMap<>(lost);
      lost.clear();
      returning.forEach(this::setStatus);
    };
  }

  TraceInstance of(Task task) {
    return Objects.requireNonNull(byId.get(task.instanceId()));
  }

  /** Starts each task on the instance that its tag names. */
  Policy pinning() {
    return Policy.ofWaiting((_, waiting) -> waiting.stream().map(this::pinned).toList());
  }

  private Wish pinned(WaitingTask task) {
    String id = idsByName.get(task.tag(Submitter.INSTANCE_TAG).orElseThrow());
    return task.run(fitting -> fitting.stream().filter(each -> each.id().equals(id)).findFirst());
  }

  private void add(Map<String, TraceInstance> instances) {
    ArnFormat arns = store.catalog().arnFormat(cluster.realm());
    ClusterSetup.addInstances(
        store.clusters(),
        instances.entrySet().stream()
            .map(each -> row(arns.instance(cluster.name(), each.getKey()), each.getValue()))
            .toList());
  }

  private ContainerInstance row(String arn, TraceInstance instance) {
    long joined = instance.registered().from();
    boolean joinsClosed =
        joined > 0 && instance.closed().stream().anyMatch(each -> each.from() == joined);
    Resources capacity = instance.capacity();
    return new ContainerInstance(
        arn,
        instance.name(),
        joinsClosed ? ContainerInstance.Status.DRAINING : ContainerInstance.Status.ACTIVE,
        null,
        EcsRecords.resources(capacity.cpu(), capacity.memory(), instance.gpus()),
        instance.attributes(),
        new Moment(cluster.now().toEpochMilli()),
        null,
        null);
  }

  private void setStatus(String id, ContainerInstance.Status status) {
    if (lost.replace(id, status) != null) {
      return;
    }
    String name = cluster.name();
    store
        .clusters()
        .update(draft -> {
          draft.put(name, id, draft.instance(name, id).orElseThrow().with(status));
          if (status == ContainerInstance.Status.INACTIVE) {
            draft.deleteRoom(name, id);
            draft.count(name, ClusterCounter.INSTANCES, -1);
          }
        });
  }
}
