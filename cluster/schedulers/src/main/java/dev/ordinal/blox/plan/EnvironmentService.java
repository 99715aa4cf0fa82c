package dev.ordinal.blox.plan;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Situation;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes an environment as a service with the strategy {@code DAEMON}, for {@link
 * dev.ordinal.services.plan.ServicePlanner}.
 */
public final class EnvironmentService {
  private EnvironmentService() {}

  /** The placement rules: one on each instance that meets the constraints of the definition. */
  public static Rules rules(Environment environment, TaskDefinition definition) {
    Rules asked = PlacementRules.of(environment.group(), definition);
    return new Rules(asked.group(), asked.queries(), true, asked.strategies());
  }

  /** The daemon as a service. A completed deployment needs no older one to fall back on. */
  static ManagedService of(Environment environment) {
    DaemonDeployment newest = environment.present().orElseThrow();
    boolean isDeployed = newest.status() == DaemonDeployment.Status.COMPLETED;
    return ManagedService.of(
        new Service(
            environment.name(),
            environment.name(),
            environment.cluster(),
            Service.Status.ACTIVE,
            0,
            newest.taskDefinition(),
            new Service.DeploymentConfiguration(100, 0),
            environment.deployments().stream()
                .limit(isDeployed ? 1 : Long.MAX_VALUE)
                .map(each ->
                    new Deployment(
                        each.id(),
                        Deployment.Status.PRIMARY,
                        each.taskDefinition(),
                        0,
                        each.createdAt(),
                        each.createdAt()))
                .toList(),
            List.of(),
            List.of(),
            null,
            newest.createdAt(),
            List.of(),
            List.of(),
            Service.DAEMON));
  }

  /**
   * The cluster as the planner sees it. An instance loses its daemon only if it drains, and only
   * daemons are left there.
   *
   * @param places the instances that should run the daemon
   */
  static Situation situation(List<Instance> instances, SortedSet<String> places, Health health) {
    SortedMap<String, Instance> byId = new TreeMap<>();
    SortedSet<String> busy = new TreeSet<>();
    for (Instance instance : instances) {
      byId.put(instance.id(), instance);
      if (!places.contains(instance.id())
          && (instance.takesTasks()
              || !instance.taskGroups().stream().allMatch(Environment::isDaemon))) {
        busy.add(instance.id());
      }
    }
    return new Situation(byId, new TreeSet<>(), health).with(busy, _ -> false);
  }
}
