package dev.ordinal.blox;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.blox.plan.DaemonPlan;
import dev.ordinal.blox.plan.DaemonPlanner;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.services.TaskFacts;
import dev.ordinal.services.plan.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Starts and stops daemons until each environment is as requested, and again after every change.
 * Any number can run at the same time: if another copy was faster, a decision is refused.
 */
final class DaemonScheduler implements AutoCloseable {
  /** In one transaction. */
  private static final int TASKS_MAX = 100;

  private final ApiContext site;
  private final Duration healthyAfter;
  private final TaskLauncher launcher;
  private final ReconcileLoop loop;

  DaemonScheduler(ApiContext site, Duration healthyAfter) {
    this.site = site;
    this.healthyAfter = healthyAfter;
    this.launcher = new TaskLauncher(site.store(), site.realm());
    this.loop = new ReconcileLoop(site.store(), "daemons", null, this::reconcile);
  }

  private void reconcile(Catalog seen, Shares shares) {
    Map<String, Map<String, List<Task>>> tasks = new HashMap<>();
    for (Environment environment : seen.all(Environment.SHELF)) {
      if (environment.present().isPresent()) {
        List<Task> own =
            tasks
                .computeIfAbsent(environment.clusterName(), seen::tasksByGroup)
                .getOrDefault(environment.group(), List.of());
        ReconcileLoop.attempt(
            "environment", environment.name(), () -> reconcile(seen, environment, own, shares));
      }
    }
  }

  private void reconcile(Catalog seen, Environment environment, List<Task> own, Shares shares) {
    TaskFacts facts = new TaskFacts(seen, site.now());
    DaemonPlan plan =
        DaemonPlanner.plan(
            environment,
            arn -> seen.definition(arn).orElseThrow(),
            seen.forPlacement(environment.clusterName()),
            own,
            new Health(facts.now(), healthyAfter, facts::checkTime));
    List<Launch> launches = new ArrayList<>();
    for (DaemonDeployment deployment : environment.deployments()) {
      TaskDefinition definition = seen.definition(deployment.taskDefinition()).orElseThrow();
      TaskTemplate daemon =
          TaskTemplate.of(
              environment.clusterName(),
              definition,
              DaemonPlanner.rules(environment, definition),
              deployment.id());
      plan.starts()
          .getOrDefault(deployment.id(), new TreeMap<>())
          .forEach((instance, origin) -> {
            if (launches.size() < TASKS_MAX && shares.has(environment.name() + "/" + instance)) {
              launches.add(launcher.launch(daemon, TaskTemplate.id(origin, 0), List.of(instance)));
            }
          });
    }
    if (!launches.isEmpty()) {
      boolean _ = site.store().launch(seen, launches, false);
    }
    settle(seen, environment, plan);
  }

  /** Stores the result unless the environment has changed, as another deployment may count now. */
  private void settle(Catalog catalog, Environment seen, DaemonPlan plan) {
    List<String> failed =
        plan.failed().stream()
            .map(instance -> catalog.instanceArn(site.realm(), seen.clusterName(), instance))
            .toList();
    Environment found = seen.found(plan.isUnderway(), failed);
    if (plan.stops().isEmpty() && found.equals(seen)) {
      return;
    }
    boolean _ =
        site.store()
            .changeIf(
                now -> now.on(Environment.SHELF, seen.name()).equals(Optional.of(seen)),
                draft -> {
                  plan.stops().stream().limit(TASKS_MAX).forEach(task -> stop(draft, task));
                  if (!found.equals(seen)) {
                    draft.put(Environment.SHELF, seen.name(), found);
                  }
                });
  }

  private static void stop(Draft draft, Task task) {
    if (task.progress().healthStatus() == HealthStatus.UNHEALTHY) {
      draft.stop(task.clusterName(), task.id(), Health.FAILED_CONTAINER_CHECKS);
    } else {
      draft.stop(task);
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
