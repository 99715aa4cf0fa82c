package dev.ordinal.console.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.RolloutStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The services of a cluster. */
public final class ServiceViews {
  private static final int EVENTS_MAX = 30;

  private ServiceViews() {}

  /** How a service stands. */
  public enum State {
    STEADY,
    /** A deployment is in progress. */
    DEPLOYING,
    /** It has fewer running tasks than it should. */
    DEGRADED,
    /** The same, because the tasks of its deployment keep failing. */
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
      Map<TaskLine.State, Long> tasks,
      long unhealthy,
      Moment createdAt) {}

  /** A service with its deployments, the primary one first, and its latest events. */
  public record Detail(
      Line service,
      String group,
      Service.DeploymentConfiguration limits,
      List<Rollout> deployments,
      List<Service.Event> events) {}

  /** All services that were not deleted, by name. */
  public static List<Line> lines(Catalog catalog, String cluster, InstanceIndex instances) {
    return catalog
        .services(cluster)
        .filter(service -> service.status() != Service.Status.INACTIVE)
        .map(service -> line(catalog, service, instances))
        .toList();
  }

  /** The service of {@code line}. */
  public static Detail detail(Catalog catalog, String cluster, Line line) {
    ManagedService managed = ServiceRecords.find(catalog, cluster, line.name()).orElseThrow();
    Service service = managed.service();
    List<Task> tasks = catalog.tasks(cluster, service.group());
    return new Detail(
        line,
        service.group(),
        service.deploymentConfiguration(),
        service.deployments().stream().map(each -> rollout(managed, each, line, tasks)).toList(),
        service.events().stream().limit(EVENTS_MAX).toList());
  }

  /** The difference between the services of two moments. */
  public static Comparison compare(List<Line> before, List<Line> after) {
    return Comparison.of(before, after, Line::name, Line::name, ServiceViews::facts);
  }

  private static Map<String, String> facts(Line line) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("state", line.state().name().toLowerCase(Locale.ROOT));
    values.put("definition", line.definition());
    values.put("desired", Integer.toString(line.desired()));
    values.put("running", Integer.toString(line.running()));
    values.put("pending", Integer.toString(line.pending()));
    return values;
  }

  private static Rollout rollout(
      ManagedService managed, Deployment deployment, Line line, List<Task> all) {
    List<Task> tasks =
        all.stream().filter(task -> deployment.id().equals(task.startedBy())).toList();
    boolean isPrimary = deployment.status() == Deployment.Status.PRIMARY;
    return new Rollout(
        deployment.id(),
        TaskLine.definition(deployment.taskDefinition()),
        isPrimary,
        RolloutStatus.of(managed, deployment.id()),
        isPrimary ? line.desired() : 0,
        tasks.stream().collect(Collectors.groupingBy(TaskLine::state, Collectors.counting())),
        tasks.stream()
            .filter(task ->
                task.isRunning() && task.progress().healthStatus() == HealthStatus.UNHEALTHY)
            .count(),
        deployment.createdAt());
  }

  private static Line line(Catalog catalog, Service service, InstanceIndex instances) {
    int running = instances.tasks(service.group(), TaskStatus.RUNNING);
    int desired = desired(catalog, service);
    return new Line(
        service.serviceName(),
        TaskLine.definition(service.taskDefinition()),
        service.isDaemon(),
        state(ServiceRecords.joined(catalog, service), running < desired),
        desired,
        running,
        instances.tasks(service.group(), TaskStatus.PENDING),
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

  private static State state(ManagedService managed, boolean lacksTasks) {
    if (!managed.service().isActive()) {
      return State.DRAINING;
    } else if (managed.isHalted()) {
      return State.FAILED;
    } else if (managed.service().deployments().size() > 1) {
      return State.DEPLOYING;
    } else if (!lacksTasks) {
      return State.STEADY;
    }
    if (!managed.latest().isInProgress()) {
      return State.DEGRADED;
    }
    return managed.latest().failures().consecutive() > 0 ? State.CRASHING : State.DEPLOYING;
  }
}
