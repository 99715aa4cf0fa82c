package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service: tasks that schedulers keep running. The manager stores what is requested; schedulers
 * carry it out. Its further settings are in {@link ServiceDetails}.
 *
 * @param deployments the primary one first, then the others from new to old
 * @param events messages of schedulers, the newest first
 */
public record Service(
    String serviceArn,
    String serviceName,
    String clusterArn,
    Status status,
    int desiredCount,
    String taskDefinition,
    DeploymentConfiguration deploymentConfiguration,
    List<Deployment> deployments,
    List<Event> events,
    List<LoadBalancer> loadBalancers,
    @Nullable String roleArn,
    Moment createdAt,
    List<PlacementConstraint> placementConstraints,
    List<PlacementStrategy> placementStrategy,
    String schedulingStrategy) {
  /** The strategy that runs the desired number of tasks, wherever there is capacity. */
  public static final String REPLICA = "REPLICA";

  /** The strategy that runs one task on each instance. */
  public static final String DAEMON = "DAEMON";

  /** How the event ends that reports a steady state. */
  public static final String STEADY = "has reached a steady state.";

  /** How an event about new tasks begins, after the name of the service. */
  public static final String STARTED = "has started ";

  /** Twice the limit of Amazon ECS. Every pass of a scheduler looks at all of them. */
  @Internal public static final int TASKS_MAX = 10_000;

  /** The name under which service schedulers publish their figures. */
  public static final String SCHEDULER = "services";

  /** The group of a service's tasks begins with this text. */
  @Internal public static final String GROUP = "service:";

  private static final int EVENTS_MAX = 100;

  public Service {
    deployments = Lists.copyOrEmpty(deployments);
    events = Lists.copyOrEmpty(events);
    loadBalancers = Lists.copyOrEmpty(loadBalancers);
    placementConstraints = Lists.copyOrEmpty(placementConstraints);
    placementStrategy = Lists.copyOrEmpty(placementStrategy);
  }

  /** The status of a service. */
  public enum Status {
    ACTIVE,
    /** Deleted, but some tasks have not stopped yet. */
    DRAINING,
    INACTIVE
  }

  /**
   * The limits for the number of tasks while they are replaced, in percent of the desired count.
   */
  public record DeploymentConfiguration(
      @Nullable Integer maximumPercent, @Nullable Integer minimumHealthyPercent) {
    private static final int MAXIMUM = 200;
    private static final int MINIMUM = 100;
    private static final long PERCENT = 100;

    public DeploymentConfiguration {
      maximumPercent = maximumPercent == null ? MAXIMUM : maximumPercent;
      minimumHealthyPercent = minimumHealthyPercent == null ? MINIMUM : minimumHealthyPercent;
    }

    /** The highest allowed number of tasks for a desired count. */
    public long most(long wanted) {
      return wanted * (maximumPercent == null ? MAXIMUM : maximumPercent) / PERCENT;
    }

    /** The lowest allowed number of healthy tasks for a desired count. */
    public long least(long wanted) {
      long percent = minimumHealthyPercent == null ? MINIMUM : minimumHealthyPercent;
      return Math.ceilDiv(wanted * percent, PERCENT);
    }
  }

  /** A message about what a scheduler did or could not do. */
  public record Event(String id, Moment createdAt, String message, @Internal EventSubject subject) {
    @Internal
    public Event {
      subject = subject == null ? LegacyEvents.subject(message) : subject;
    }

    boolean isSteadyState() {
      return subject.action() == ServiceAction.STEADY;
    }
  }

  /** A load balancer and the container that gets its requests. */
  public record LoadBalancer(
      @Nullable String targetGroupArn,
      @Nullable String loadBalancerName,
      @Nullable String containerName,
      @Nullable Integer containerPort) {}

  public String clusterName() {
    return Realm.name(Realm.Kind.CLUSTER, clusterArn);
  }

  /** The group of its tasks. */
  public String group() {
    return GROUP + serviceName;
  }

  public boolean isDaemon() {
    return schedulingStrategy.equals(DAEMON);
  }

  /** Whether {@code task} belongs to the primary deployment. */
  public boolean isOfNewest(Task task) {
    return deployments.getFirst().id().equals(task.startedBy());
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }

  /** Whether it was deleted, and has not changed since {@code moment}. */
  public boolean isGoneSince(Moment moment) {
    return status == Status.INACTIVE
        && deployments.getFirst().updatedAt().millis() < moment.millis()
        && events.stream().allMatch(event -> event.createdAt().millis() < moment.millis());
  }

  /** Whether both services were requested with the same settings. */
  public boolean asksTheSameAs(Service other) {
    return desiredCount == other.desiredCount
        && taskDefinition.equals(other.taskDefinition)
        && deploymentConfiguration.equals(other.deploymentConfiguration)
        && loadBalancers.equals(other.loadBalancers)
        && placementConstraints.equals(other.placementConstraints)
        && placementStrategy.equals(other.placementStrategy)
        && schedulingStrategy.equals(other.schedulingStrategy);
  }

  /** Returns the service with this desired count, as if it had never been another. */
  public Service wanting(int count) {
    return scaledTo(count, deployments.getFirst().updatedAt());
  }

  /** Returns the service with another desired count. */
  public Service scaledTo(int count, Moment now) {
    List<Deployment> scaled = new ArrayList<>(deployments);
    scaled.set(0, scaled.getFirst().with(Deployment.Status.PRIMARY, count, now));
    return with(status, count, taskDefinition, scaled, events);
  }

  /** Returns the service with a new deployment, which replaces the others. */
  public Service deploying(String definition, Moment now) {
    List<Deployment> all = new ArrayList<>();
    all.add(Deployment.begun(definition, desiredCount, now));
    deployments.forEach(
        each -> all.add(each.with(Deployment.Status.ACTIVE, each.desiredCount(), now)));
    return with(status, desiredCount, definition, all, events);
  }

  /** Returns the service with these deployments, the first of which is the primary one. */
  Service withDeployments(List<Deployment> others) {
    return with(status, desiredCount, others.getFirst().taskDefinition(), others, events);
  }

  Service balancedBy(List<LoadBalancer> others) {
    return new Service(
        serviceArn,
        serviceName,
        clusterArn,
        status,
        desiredCount,
        taskDefinition,
        deploymentConfiguration,
        deployments,
        events,
        others,
        roleArn,
        createdAt,
        placementConstraints,
        placementStrategy,
        schedulingStrategy);
  }

  public Service with(Status other) {
    return with(other, desiredCount, taskDefinition, deployments, events);
  }

  /** The events since the service was last steady or changed, the newest first. */
  public Stream<Event> eventsSinceSteady() {
    long changed = deployments.getFirst().updatedAt().millis();
    return events.stream()
        .takeWhile(event -> event.createdAt().millis() >= changed && !event.isSteadyState());
  }

  /** Returns a desired count, or throws {@link EcsException} if no service may have it. */
  public static int checkedCount(long count) {
    if (count < 0 || count > TASKS_MAX) {
      throw EcsException.invalid("desiredCount is 0 to %d, not %d.", TASKS_MAX, count);
    }
    return (int) count;
  }

  /** The last event's message; empty: there is none. */
  public String lastEvent() {
    return events.isEmpty() ? "" : events.getFirst().message();
  }

  /**
   * Returns the service with one more event, unless the last one says the same and the service was
   * not changed since.
   */
  @Internal
  public Service telling(String id, Moment now, String message, EventSubject subject) {
    Moment asked = deployments.getFirst().updatedAt();
    if (lastEvent().equals(message) && events.getFirst().createdAt().millis() >= asked.millis()) {
      return this;
    }
    // Clocks differ, but an event must not seem older than the change that caused it.
    Moment told = now.millis() < asked.millis() ? asked : now;
    List<Event> all = new ArrayList<>();
    all.add(new Event(id, told, message, subject));
    all.addAll(events);
    List<Event> kept = all.stream().limit(EVENTS_MAX).toList();
    return with(status, desiredCount, taskDefinition, deployments, kept);
  }

  /**
   * Returns the service without older deployments, except those whose IDs are in {@code needed}.
   */
  public Service needing(Collection<String> needed) {
    String newest = deployments.getFirst().id();
    List<Deployment> kept = new ArrayList<>(deployments);
    kept.removeIf(each -> !each.id().equals(newest) && !needed.contains(each.id()));
    return with(status, desiredCount, taskDefinition, kept, events);
  }

  /** Returns the service with other limits and placement rules for its next tasks. */
  public Service with(
      DeploymentConfiguration limits,
      List<PlacementConstraint> constraints,
      List<PlacementStrategy> strategies) {
    return new Service(
        serviceArn,
        serviceName,
        clusterArn,
        status,
        desiredCount,
        taskDefinition,
        limits,
        deployments,
        events,
        loadBalancers,
        roleArn,
        createdAt,
        constraints,
        strategies,
        schedulingStrategy);
  }

  private Service with(
      Status status,
      int count,
      String definition,
      List<Deployment> deployments,
      List<Event> events) {
    return new Service(
        serviceArn,
        serviceName,
        clusterArn,
        status,
        count,
        definition,
        deploymentConfiguration,
        deployments,
        events,
        loadBalancers,
        roleArn,
        createdAt,
        placementConstraints,
        placementStrategy,
        schedulingStrategy);
  }

  /** The first deployment of a service that is new. */
  public static List<Deployment> firstDeployment(String definition, int count, Moment now) {
    return List.of(Deployment.begun(definition, count, now));
  }
}
