package dev.ordinal.manager.placement;

import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What each task of a service needs, and on which instances it may run. */
public record ServiceDemand(Need need, Rules rules) {
  /** The default strategies of services: spread over zones, then over instances. */
  private static final List<PlacementStrategy> EVENLY =
      List.of(
          new PlacementStrategy("spread", "attribute:ecs.availability-zone"),
          new PlacementStrategy("spread", "instanceId"));

  /**
   * Returns the demand of {@code service}.
   *
   * @param definition the one of its newest deployment
   */
  public static ServiceDemand of(Service service, TaskDefinition definition) {
    List<PlacementStrategy> strategies =
        service.placementStrategy().isEmpty() ? EVENLY : service.placementStrategy();
    Rules asked =
        PlacementRules.of(service.group(), definition, service.placementConstraints(), strategies);
    boolean distinct = asked.distinctInstance() || service.isDaemon();
    return new ServiceDemand(
        Needs.of(definition),
        new Rules(asked.group(), asked.queries(), distinct, asked.strategies()));
  }

  /**
   * The IDs of the instances that should run a daemon: all that meet the constraints, with or
   * without room. An instance without a connected agent counts only while it has the daemon.
   */
  public SortedSet<String> daemonPlaces(Collection<Instance> instances) {
    return instances.stream()
        .filter(Instance::takesTasks)
        .filter(each -> each.isAgentConnected() || each.taskGroups().contains(rules.group()))
        .filter(each -> each.attributes().keySet().containsAll(need.attributes()))
        .filter(each -> rules.queries().stream().allMatch(query -> query.matches(each)))
        .map(Instance::id)
        .collect(toCollection(TreeSet::new));
  }
}
