package dev.ordinal.engine.repair;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the counters of a cluster with its tasks, in one state of the store. */
public record CounterAudit(Catalog seen, String cluster) {
  /** Returns all discrepancies. It parses every task that has not stopped. */
  public List<Discrepancy> all() {
    Map<String, List<Task>> byInstance =
        TaskIndex.live(seen, cluster)
            .collect(Collectors.groupingBy(Task::instanceId, TreeMap::new, Collectors.toList()));
    List<Discrepancy> found = new ArrayList<>();
    long instances = 0;
    for (Row row : seen.view().scan(Keys.INSTANCES.under(cluster)).toList()) {
      String id = Keys.last(row.key());
      ContainerInstance instance =
          seen.documents().tryRead(row, ContainerInstance.class).orElse(null);
      if (instance == null) {
        found.add(new Discrepancy(row.key(), "is unreadable; correct it", null));
        instances++;
      } else if (instance.isRegistered()) {
        List<Task> tasks = Objects.requireNonNullElse(byInstance.remove(id), List.of());
        found.addAll(new InstanceAudit(seen, cluster, id, tasks).discrepancies(instance));
        instances++;
      }
    }
    byInstance.forEach((id, tasks) ->
        tasks.forEach(task ->
            found.add(
                new Discrepancy(
                    Keys.TASKS.key(cluster, task.id()),
                    "is on instance %s, which is not registered".formatted(id),
                    null))));
    for (ClusterCounter counter : ClusterCounter.values()) {
      checkCount(
              counter,
              switch (counter) {
                case INSTANCES -> instances;
                case PENDING ->
                    placed().filter(task -> task.lastStatus() == TaskStatus.PENDING).count();
                case RUNNING ->
                    placed().filter(task -> task.lastStatus() == TaskStatus.RUNNING).count();
                case SERVICES -> activeServices();
              })
          .ifPresent(found::add);
    }
    found.addAll(usage());
    found.addAll(uncharged());
    seen.view()
        .get(Keys.SHARING.key(cluster))
        .filter(row -> seen.documents().tryRead(row, SharingPolicy.class).isEmpty())
        .ifPresent(row ->
            found.add(
                new Discrepancy(
                    row.key(), "is unreadable, so no quota applies; set them again", null)));
    return found;
  }

  /** Audits one instance. It trusts the instance's list of tasks to be complete. */
  List<Discrepancy> on(String id) {
    List<Task> tasks =
        seen.tasksOn(cluster, id).stream()
            .map(Versioned::value)
            .filter(task -> !task.progress().isStopped())
            .toList();
    return seen.registered(cluster, id)
        .map(new InstanceAudit(seen, cluster, id, tasks)::discrepancies)
        .orElse(List.of());
  }

  /** A pending task is left to its manager, which applies the ceiling before the start. */
  private List<Discrepancy> uncharged() {
    return TaskIndex.live(seen, cluster)
        .filter(task -> task.isRunning() && Charges.isUncharged(seen, task))
        .map(task ->
            new Discrepancy(
                Keys.TASKS.key(cluster, task.id()),
                "is not charged to share " + task.entitlement().share(),
                Charges.chargeLate(seen, task).build()))
        .toList();
  }

  /** An unreadable service may be active. */
  private long activeServices() {
    return seen.view()
        .scan(Keys.SERVICES.under(cluster))
        .filter(
            row -> seen.documents().tryRead(row, Service.class).map(Service::isActive).orElse(true))
        .count();
  }

  /** Keeps the upper bound, which is the cluster's limit. */
  private Optional<Discrepancy> checkCount(ClusterCounter counter, long count) {
    Key key = Keys.count(cluster, counter);
    long limit =
        seen.view().get(key).map(Row::content).orElse(null) instanceof Counter stored
            ? stored.high()
            : Long.MAX_VALUE;
    return Discrepancy.ofCounter(
        seen, key, new Counter(count, 0, Math.max(count, limit)), Group.builder());
  }

  /** Audits only the usage counters of shares, and parses no task. */
  List<Discrepancy> usage() {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    SortedMap<String, Resources> charged = new TreeMap<>();
    policy.quotas().keySet().forEach(share -> charged.put(share, Resources.NONE));
    seen.view()
        .scan(Keys.USAGE.under(cluster))
        .forEach(row -> charged.put(Keys.parts(row.key()).get(3), Resources.NONE));
    placed()
        .map(Placed::charge)
        .filter(Objects::nonNull)
        .forEach(charge -> charged.merge(charge.share(), charge.amount(), Resources::plus));
    List<Discrepancy> found = new ArrayList<>();
    charged.forEach((share, sum) -> {
      for (Resources.Kind kind : Resources.Kind.values()) {
        Key key = Sharing.usageKey(cluster, share, kind);
        if (policy.counts(share) || sum.get(kind) != 0 || seen.view().get(key).isPresent()) {
          Discrepancy.ofCounter(
                  seen,
                  key,
                  Charges.usageCounter(sum.get(kind)),
                  Group.builder().read(Keys.SHARING.key(cluster)))
              .ifPresent(found::add);
        }
      }
    });
    return found;
  }

  private Stream<Placed> placed() {
    return seen.documents()
        .readable(seen.view().scan(Keys.PLACED.under(cluster)), Placed.class)
        .map(Versioned::value);
  }
}
