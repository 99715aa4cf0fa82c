package dev.ordinal.services;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.StayingChoice;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps the tasks that a service will stop from counting when its new tasks are spread. */
final class LeavingTasks {
  private LeavingTasks() {}

  /** Returns how the engine should place new tasks of this template. */
  static Where where(Catalog seen, ManagedService managed, TaskTemplate template) {
    Service service = managed.service();
    Rules rules = template.rules();
    if (service.isDaemon()
        || rules.strategies().stream().noneMatch(Strategy.Spread.class::isInstance)) {
      return Where.BEST;
    }
    DeploymentFeatures features = FeatureRows.of(seen, service, template.startedBy());
    Set<String> draining =
        seen.targets(service).stream()
            .filter(each -> !each.isRegistered())
            .map(Target::task)
            .collect(Collectors.toSet());
    Fleet fleet = seen.fleet(service.clusterName());
    SortedMap<String, Integer> leaving = new TreeMap<>();
    for (Task task : seen.liveTasks(service.clusterName(), service.group())) {
      boolean stays =
          Objects.equals(task.startedBy(), template.startedBy())
              && fleet.instance(task.instanceId()).filter(Instance::takesTasks).isPresent()
              && !managed.details().lostInstances().contains(task.instanceId())
              && task.progress().healthStatus() != HealthStatus.UNHEALTHY
              && !draining.contains(task.id())
              && !features.hasOtherImage(task);
      if (!stays && !task.progress().isToStop()) {
        leaving.merge(task.instanceId(), 1, Integer::sum);
      }
    }
    return leaving.isEmpty() ? Where.BEST : new Where.Chosen(new StayingChoice(rules, leaving));
  }
}
