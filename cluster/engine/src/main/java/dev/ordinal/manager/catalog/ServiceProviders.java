package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides the tasks of a service among its capacity providers. A daemon runs on all machines. */
@Internal
public record ServiceProviders(Catalog seen, ManagedService managed) {

  /** This many tasks need a machine of one of these providers, or any machine if there is none. */
  public record Batch(List<String> providers, int count) {}

  private List<CapacityProviderStrategy> strategy(String deployment) {
    return managed.service().isDaemon()
        ? List.of()
        : managed.revision(deployment).template().capacityProviderStrategy();
  }

  /** Returns the providers on whose machines the tasks of a deployment may run. */
  public List<String> all(String deployment) {
    return CapacityProviderStrategy.names(strategy(deployment));
  }

  /** Returns where this many further tasks of a deployment belong. */
  public List<Batch> next(String deployment, int count) {
    List<CapacityProviderStrategy> strategy = strategy(deployment);
    if (strategy.size() <= 1) {
      return List.of(new Batch(all(deployment), count));
    }
    List<String> present =
        staying()
            .filter(task ->
                deployment.equals(task.startedBy())
                    && task.progress().healthStatus() != HealthStatus.UNHEALTHY)
            .map(task -> String.valueOf(task.setup().capacityProviderName()))
            .toList();
    return CapacityProviderStrategy.divide(strategy, present, count).stream()
        .map(each -> new Batch(List.of(each.provider()), each.count()))
        .toList();
  }

  /** Returns the tasks that should run, unless their instance drains or is lost. */
  public Stream<Task> staying() {
    Service service = managed.service();
    Fleet fleet = seen.fleet(service.clusterName());
    return seen.liveTasks(service.clusterName(), service.group()).stream()
        .filter(task ->
            !task.progress().isToStop()
                && fleet.instance(task.instanceId()).filter(Instance::takesTasks).isPresent()
                && !managed.details().lostInstances().contains(task.instanceId()));
  }

  /** Returns the demand of the service, with only the providers that lack tasks, if any does. */
  public ServiceDemand demand() {
    ServiceDemand plain = ServiceRecords.demand(seen, managed.service());
    String newest = managed.revision().id();
    String cluster = managed.service().clusterName();
    // Providers without machines of their own share all instances, so they divide nothing.
    boolean selects =
        all(newest).stream().anyMatch(each -> ProviderRows.isStaffed(seen, cluster, each));
    return plain.on(
        selects ? strategy(newest) : List.of(),
        ProviderRows.restrict(seen, cluster, plain.rules(), lacking(newest)));
  }

  /** Returns the rules for new tasks of a deployment that need one of these providers, if any. */
  public static Rules rules(
      Catalog seen,
      Service service,
      ServiceDemand demand,
      @Nullable String deployment,
      List<String> providers) {
    return ProviderRows.restrict(
        seen,
        service.clusterName(),
        demand.rulesWith(FeatureRows.of(seen, service, deployment)),
        providers);
  }

  private List<String> lacking(String deployment) {
    List<String> all = all(deployment);
    long missing =
        all.size() <= 1
            ? 0
            : managed.service().desiredCount()
                - staying().filter(task -> deployment.equals(task.startedBy())).count();
    return missing <= 0
        ? all
        : next(deployment, (int) missing).stream()
            .flatMap(each -> each.providers().stream())
            .toList();
  }
}
