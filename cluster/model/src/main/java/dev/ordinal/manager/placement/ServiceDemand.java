package dev.ordinal.manager.placement;

import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What each task of a service needs, and on which instances it may run.
 *
 * @param need of the newest deployment
 * @param earlier the needs of older deployments that are still in use
 * @param providers the capacity provider strategy of the newest deployment, if the rules follow it
 */
public record ServiceDemand(
    Need need, Rules rules, List<Need> earlier, List<CapacityProviderStrategy> providers) {
  /** The default strategies of services: spread over zones, spare GPUs, spread over instances. */
  private static final List<Strategy> EVENLY =
      List.of(
          new Strategy.SpreadOverAttribute("ecs.availability-zone"),
          new Strategy.SpareGpus(),
          new Strategy.SpreadOverInstances());

  private static final InstanceQuery IN_NETWORK =
      InstanceQuery.parse(Provided.constraint(Provided.NETWORK));

  public ServiceDemand {
    earlier = List.copyOf(earlier);
    providers = List.copyOf(providers);
  }

  /** Without capacity providers. */
  public ServiceDemand(Need need, Rules rules, List<Need> earlier) {
    this(need, rules, earlier, List.of());
  }

  /** Without older deployments. */
  public ServiceDemand(Need need, Rules rules) {
    this(need, rules, List.of());
  }

  /**
   * Returns the demand of {@code service} with all its deployments.
   *
   * @param definitions finds a task definition by its ARN
   */
  public static ServiceDemand ofAll(
      Service service, Function<String, Optional<TaskDefinition>> definitions) {
    ServiceDemand newest = of(service, definitions.apply(service.taskDefinition()).orElseThrow());
    List<Need> earlier =
        service.deployments().stream()
            .skip(1)
            .flatMap(each -> definitions.apply(each.taskDefinition()).stream())
            .map(Needs::of)
            .toList();
    return new ServiceDemand(newest.need, newest.rules, earlier);
  }

  /**
   * Returns the demand of one deployment of {@code service}.
   *
   * @param definition that of the deployment
   */
  public static ServiceDemand of(Service service, TaskDefinition definition) {
    List<PlacementStrategy> strategies = service.placementStrategy();
    Rules asked =
        PlacementRules.of(service.group(), definition, service.placementConstraints(), strategies);
    boolean distinct = asked.distinctInstance() || service.isDaemon();
    return new ServiceDemand(
        Needs.of(definition),
        new Rules(
            asked.group(),
            asked.queries(),
            distinct,
            strategies.isEmpty() ? EVENLY : asked.strategies()));
  }

  /**
   * The IDs of the instances that should run a daemon: all that meet the constraints, with or
   * without capacity. An instance without a connected agent counts only while it has the daemon.
   *
   * <p>An instance that has the attributes for an older deployment only counts too. Otherwise a
   * deployment that can run nowhere would stop every task and succeed.
   */
  public SortedSet<String> daemonPlaces(Collection<Instance> instances) {
    return instances.stream()
        .filter(Instance::takesTasks)
        .filter(each -> each.isAgentConnected() || each.taskGroups().contains(rules.group()))
        .filter(this::canRunAny)
        .filter(each -> rules.queries().stream().allMatch(query -> query.matches(each)))
        .map(Instance::id)
        .collect(toCollection(TreeSet::new));
  }

  /** Returns the rules for new tasks. Those of Service Connect need the cluster's network. */
  public Rules rulesWith(DeploymentFeatures features) {
    return features.connect() == null
        ? rules
        : new Rules(
            rules.group(),
            Stream.concat(rules.queries().stream(), Stream.of(IN_NETWORK)).toList(),
            rules.distinctInstance(),
            rules.strategies());
  }

  private boolean canRunAny(Instance instance) {
    return instance.taskGroups().contains(rules.group())
        || Stream.concat(Stream.of(need), earlier.stream())
            .anyMatch(each -> instance.lacks(each).isEmpty());
  }

  /** Returns the demand with a capacity provider strategy, and the rules that follow from it. */
  public ServiceDemand on(List<CapacityProviderStrategy> strategy, Rules restricted) {
    return new ServiceDemand(need, restricted, earlier, strategy);
  }

  /** Returns whether the tasks are divided among several capacity providers. */
  public boolean isDivided() {
    return providers.size() > 1;
  }
}
