package dev.ordinal.manager.timers;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.MeasuredLoad;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Publishes the {@link MeasuredLoad} of instances, in the clusters where a service is placed by it.
 * Each manager does so for its own agents. For one thread.
 */
public final class LoadAttributes {
  /** The time between two calls of {@link #tick}. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /**
   * A write conflicts with launches, so the load must have changed by this part of the instance.
   */
  private static final int CHANGE_DIVISOR = 10;

  private static final List<String> NAMES =
      Stream.of(Strategy.Amount.values()).map(MeasuredLoad::slack).toList();

  private final ClusterStore store;
  private final LiveUse ownAgents;

  /** The clusters that are known to have no such attributes. */
  private final Set<String> clean = new HashSet<>();

  public LoadAttributes(ClusterStore store, LiveUse ownAgents) {
    this.store = store;
    this.ownAgents = ownAgents;
  }

  /** Writes the attributes that are outdated. */
  public void tick() {
    Catalog seen = store.latest();
    for (Cluster each : seen.clusters()) {
      String cluster = each.clusterName();
      if (isWanted(seen, cluster)) {
        clean.remove(cluster);
        Map<String, TaskUsage> samples = ownAgents.of(new LiveUse.Scope(cluster, ""));
        seen.forPlacement(cluster).forEach(instance -> publish(seen, cluster, instance, samples));
      } else if (!clean.contains(cluster)) {
        seen.forPlacement(cluster).forEach(instance -> withdraw(cluster, instance));
        clean.add(cluster);
      }
    }
  }

  private static boolean isWanted(Catalog seen, String cluster) {
    return seen.services(cluster)
        .filter(Service::isActive)
        .flatMap(service -> service.placementStrategy().stream())
        .anyMatch(PlacementStrategy::ranksByLoad);
  }

  /** A task without a sample counts as using what it has reserved. */
  private void publish(
      Catalog seen, String cluster, Instance instance, Map<String, TaskUsage> samples) {
    List<Versioned<Task>> tasks = seen.tasksOn(cluster, instance.id());
    List<Resources> slacks = new ArrayList<>();
    for (Versioned<Task> task : tasks) {
      TaskUsage sample = samples.get(task.value().id());
      if (sample != null) {
        slacks.add(
            Charges.size(seen, task.value())
                .minus(new Resources(sample.cpu(), sample.memoryMebibytes(), 0)));
      }
    }
    if (tasks.isEmpty()) {
      withdraw(cluster, instance);
    } else if (!slacks.isEmpty()) {
      Resources slack = slacks.stream().reduce(Resources.NONE, Resources::plus);
      Resources size = Resources.of(seen.instance(cluster, instance.id()).orElseThrow());
      List<Attribute> outdated =
          Stream.concat(
                  outdated(instance, Strategy.Amount.CPU, slack.cpu(), size.cpu()),
                  outdated(instance, Strategy.Amount.MEMORY, slack.memory(), size.memory()))
              .toList();
      if (!outdated.isEmpty()) {
        change(cluster, instance, known -> known.withAttributes(outdated));
      }
    }
  }

  private static Stream<Attribute> outdated(
      Instance instance, Strategy.Amount amount, long slack, long size) {
    String name = MeasuredLoad.slack(amount);
    return MeasuredLoad.number(instance, name)
            .filter(known -> Math.abs(known - slack) * CHANGE_DIVISOR <= size)
            .isPresent()
        ? Stream.empty()
        : Stream.of(Attribute.of(name, Long.toString(slack)));
  }

  private void withdraw(String cluster, Instance instance) {
    if (NAMES.stream().anyMatch(name -> instance.attributes().containsKey(name))) {
      change(cluster, instance, known -> known.withoutAttributes(NAMES));
    }
  }

  private void change(String cluster, Instance instance, UnaryOperator<ContainerInstance> change) {
    store.update(draft ->
        draft
            .registered(cluster, instance.id())
            .map(change)
            .ifPresent(next -> draft.put(cluster, instance.id(), next)));
  }
}
