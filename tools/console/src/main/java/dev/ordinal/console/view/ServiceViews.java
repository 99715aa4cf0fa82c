package dev.ordinal.console.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ordinal.console.view.Comparison.Fact;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.RolloutStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The services of a cluster. */
public final class ServiceViews {
  private static final int EVENTS_MAX = 30;

  private static final List<Fact<Line>> FACTS =
      List.of(
          new Fact<>("state", line -> line.state().name().toLowerCase(Locale.ROOT)),
          new Fact<>("definition", Line::definition),
          new Fact<>("desired", Line::desired),
          new Fact<>("running", Line::running),
          new Fact<>("pending", Line::pending));

  private ServiceViews() {}

  /** How a service stands. */
  public enum State {
    STEADY,
    /** A deployment is in progress. */
    DEPLOYING,
    /** Its deployment finds no place for new tasks, or its limits allow none to be replaced. */
    BLOCKED,
    /** It has fewer running tasks than it should. */
    DEGRADED,
    /** The tasks of its deployment keep failing. */
    CRASHING,
    /** Its deployment has failed, and was not rolled back. */
    FAILED,
    /** It was deleted, and its tasks are stopping. */
    DRAINING
  }

  /** A service in a list. Tasks that are stopping do not count. */
  public record Line(
      String name,
      String definition,
      boolean daemon,
      State state,
      int desired,
      int running,
      int pending,
      Moment deployedAt) {}

  /** A deployment that still has tasks, or is the primary one. */
  public record Rollout(
      String id,
      String definition,
      boolean primary,
      RolloutStatus status,
      int desired,
      Map<TaskLine.State, Integer> tasks,
      int unhealthy,
      Moment createdAt) {}

  /** A service with its deployments, the primary one first, and its latest events. */
  public record Detail(
      Line service,
      String group,
      Service.DeploymentConfiguration limits,
      List<Rollout> deployments,
      List<Service.Event> events) {}

  /** All services that were not deleted, by name. */
  public static List<Line> lines(Catalog catalog, String cluster, TaskIndex index) {
    Map<String, Multiset<TaskEntry.Kind>> byGroup = new HashMap<>();
    index
        .kinds("", "")
        .forEachEntry((kind, count) ->
            byGroup.computeIfAbsent(kind.group(), _ -> HashMultiset.create()).add(kind, count));
    return catalog
        .services(cluster)
        .filter(service -> service.status() != Service.Status.INACTIVE)
        .map(service ->
            line(catalog, service, byGroup.getOrDefault(service.group(), ImmutableMultiset.of())))
        .toList();
  }

  /** The service of {@code line}. */
  public static Detail detail(Catalog catalog, String cluster, Line line, TaskIndex index) {
    ManagedService managed = ServiceRecords.find(catalog, cluster, line.name()).orElseThrow();
    Service service = managed.service();
    Multiset<TaskEntry.Kind> tasks = index.kinds(service.group(), "");

    return new Detail(
        line,
        service.group(),
        service.deploymentConfiguration(),
        service.deployments().stream().map(each -> rollout(managed, each, line, tasks)).toList(),
        service.events().stream().limit(EVENTS_MAX).toList());
  }

  /** The difference between the services of two moments. */
  public static Comparison compare(List<Line> before, List<Line> after) {
    return Comparison.of(before, after, Line::name, Line::name, FACTS);
  }

  private static Rollout rollout(
      ManagedService managed, Deployment deployment, Line line, Multiset<TaskEntry.Kind> all) {
    Multiset<TaskEntry.Kind> tasks = ServiceProgress.tasksOf(deployment, all);
    boolean isPrimary = deployment.status() == Deployment.Status.PRIMARY;
    return new Rollout(
        deployment.id(),
        TaskLine.definition(deployment.taskDefinition()),
        isPrimary,
        RolloutStatus.of(managed, deployment.id()),
        isPrimary ? line.desired() : 0,
        TaskIndex.byState(tasks),
        Multisets.filter(tasks, TaskEntry.Kind::isUnhealthy).size(),
        deployment.createdAt());
  }

  private static Line line(Catalog catalog, Service service, Multiset<TaskEntry.Kind> tasks) {
    ServiceProgress progress =
        new ServiceProgress(
            ServiceRecords.joined(catalog, service), desired(catalog, service), tasks);
    return new Line(
        service.serviceName(),
        TaskLine.definition(service.taskDefinition()),
        service.isDaemon(),
        progress.state(),
        progress.desired(),
        progress.count(TaskLine.State.RUNNING),
        progress.count(TaskLine.State.PENDING),
        service.deployments().isEmpty()
            ? service.createdAt()
            : service.deployments().getFirst().createdAt());
  }

  private static int desired(Catalog catalog, Service service) {
    if (!service.isDaemon() || !service.isActive()) {
      return service.desiredCount();
    }
    return ServiceDemand.ofAll(service, catalog::definition)
        .daemonPlaces(catalog.forPlacement(service.clusterName()))
        .size();
  }
}
