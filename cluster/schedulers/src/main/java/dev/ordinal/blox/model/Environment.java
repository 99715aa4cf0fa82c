package dev.ordinal.blox.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.workload.EnvironmentWorkloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A daemon: a task that runs once on each instance of a cluster.
 *
 * @param cluster ARN
 * @param taskDefinition the ARN of the definition for the next deployment
 * @param deploymentToken the token for the next deployment; it works once
 * @param deployments the newest, which counts, first
 */
public record Environment(
    String name,
    String cluster,
    String taskDefinition,
    String deploymentToken,
    List<DaemonDeployment> deployments) {
  /** The place of environments in the store. */
  public static final Shelf<Environment> SHELF =
      new Shelf<>(EnvironmentWorkloads.SHELF, Environment.class);

  private static final int DEPLOYMENTS_MAX = 100;

  public Environment {
    deployments = List.copyOf(deployments);
  }

  public String clusterName() {
    return Realm.name(Realm.Kind.CLUSTER, cluster);
  }

  /** The group of its tasks. */
  public String group() {
    return EnvironmentWorkloads.GROUP + name;
  }

  /** Whether the tasks of this group are daemons. */
  public static boolean isDaemon(String group) {
    return group.startsWith(EnvironmentWorkloads.GROUP);
  }

  /** The newest deployment; empty: there is none yet. */
  public Optional<DaemonDeployment> present() {
    return deployments.stream().findFirst();
  }

  /** Whether the current definition is already being deployed. */
  public boolean isDeploying() {
    return present()
        .filter(deployment -> !deployment.isCompleted())
        .filter(deployment -> deployment.taskDefinition().equals(taskDefinition))
        .isPresent();
  }

  /** Whether the daemon runs on all instances that should run it. */
  public boolean isHealthy() {
    return present().stream().allMatch(deployment -> deployment.failedInstances().isEmpty());
  }

  /** The deployment started with {@code token}. */
  public Optional<DaemonDeployment> deployedBy(String token) {
    return deployments.stream().filter(each -> each.token().equals(token)).findFirst();
  }

  /**
   * Returns the environment with a new deployment, which replaces the current one.
   *
   * @param nextToken the token for the next one
   */
  public Environment deploying(String id, String nextToken, Moment now) {
    List<DaemonDeployment> all = new ArrayList<>();
    all.add(
        new DaemonDeployment(
            id, deploymentToken, taskDefinition, DaemonDeployment.Status.PENDING, List.of(), now));
    deployments.forEach(each -> all.add(each.found(false, each.failedInstances())));
    return new Environment(
        name,
        cluster,
        taskDefinition,
        nextToken,
        all.subList(0, Math.min(all.size(), DEPLOYMENTS_MAX)));
  }

  /** Returns the environment with another definition for the next deployment. */
  public Environment with(String otherDefinition, String nextToken) {
    return new Environment(name, cluster, otherDefinition, nextToken, deployments);
  }

  /** Returns the environment with a scheduler's findings about the newest deployment. */
  public Environment found(boolean isUnderway, List<String> failedInstances) {
    List<DaemonDeployment> all = new ArrayList<>(deployments);
    all.set(0, all.getFirst().found(isUnderway, failedInstances));
    return new Environment(name, cluster, taskDefinition, deploymentToken, all);
  }
}
