package dev.ordinal.manager.timers;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ScalingRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.ServiceDetails;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.scaling.Observation;
import dev.ordinal.manager.scaling.ScalableTarget;
import dev.ordinal.manager.scaling.ScalingPolicy.Metric;
import dev.ordinal.manager.scaling.TargetTracking;
import dev.ordinal.manager.scaling.TargetTracking.Decision;
import dev.ordinal.manager.scaling.UseHistory;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.Waiting;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the services that scale by themselves, and stores what {@link TargetTracking} decides.
 * Every manager does that. A decision is void if another came first. For one thread.
 */
public final class Autoscaler {
  private static final Logger LOG = LoggerFactory.getLogger(Autoscaler.class);

  /** A new task does not count for this long, or for the grace period of its service. */
  private static final int WARM_UP_SECONDS = 30;

  private static final int WARM_UP_SECONDS_MAX = 300;
  private static final double PERCENT = 100;

  private final ClusterStore store;
  private final LiveUse use;
  private final StoreClock clock;
  private final Map<ScalableTarget.Identity, UseHistory> histories = new HashMap<>();

  public Autoscaler(ClusterStore store, LiveUse use) {
    this.store = store;
    this.use = use;
    this.clock = new StoreClock(store);
  }

  /** Looks at each such service once. */
  public void tick() {
    List<ScalableTarget> targets = ScalingRows.all(store.latest());
    histories
        .keySet()
        .retainAll(targets.stream().map(ScalableTarget::identity).collect(Collectors.toSet()));
    Map<String, Map<String, TaskUsage>> samples = new HashMap<>();
    for (ScalableTarget target : targets) {
      try {
        review(
            target,
            samples.computeIfAbsent(
                target.identity().cluster(),
                cluster -> use.of(new LiveUse.Scope(cluster, Service.GROUP))));
      } catch (RuntimeException failure) {
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        LOG.atWarn()
            .addKeyValue("service", target.identity().resourceId())
            .setCause(failure)
            .log("a service could not be scaled; trying again");
      }
    }
  }

  private void review(ScalableTarget target, Map<String, TaskUsage> samples) {
    Moment now = clock.verified();
    Catalog seen = store.latest();
    Service service = ScalingRows.service(seen, target).orElse(null);
    if (service == null) {
      boolean _ =
          store.changeIf(
              present -> ScalingRows.isUnchanged(present, target),
              draft -> ScalingRows.delete(draft, target));
      return;
    }
    ManagedService managed = ServiceRecords.joined(seen, service);
    UseHistory history =
        histories
            .getOrDefault(target.identity(), UseHistory.EMPTY)
            .with(observe(seen, managed, samples, now));
    histories.put(target.identity(), history);
    if (!Sharing.policy(seen, service.clusterName()).isPaused(Service.SCHEDULER)) {
      boolean isDeploying =
          (service.deployments().size() > 1 || managed.latest().isInProgress())
              && !lacksRoom(seen, service);
      new TargetTracking(target, history, isDeploying, ceiling(seen, service), now)
          .decide()
          .filter(decision -> isNews(service, decision))
          .ifPresent(
              decision -> store.update(draft -> write(draft, target, service, decision, now)));
    }
  }

  /** Such a deployment may need the capacity that the service's own idle tasks have. */
  private static boolean lacksRoom(Catalog seen, Service service) {
    return WaitRecords.find(
            seen, service.clusterName(), Waiting.Kind.SERVICE, service.serviceName())
        .map(Waiting::reason)
        .filter(why -> why instanceof WaitReason.AtCeiling || why instanceof WaitReason.NoPlace)
        .isPresent();
  }

  private Observation observe(
      Catalog seen, ManagedService managed, Map<String, TaskUsage> samples, Moment now) {
    Service service = managed.service();
    int grace = managed.settings().healthCheckGracePeriodSeconds();
    Set<String> lost = ServiceRecords.lostInstances(seen, service);
    List<Task> tasks =
        seen.liveTasks(service.clusterName(), service.group()).stream()
            .filter(task -> !task.progress().isToStop() && !lost.contains(task.instanceId()))
            .toList();
    List<Task> serving = tasks.stream().filter(task -> isServing(seen, task, grace, now)).toList();
    Map<Metric, Observation.Mean> percents = new EnumMap<>(Metric.class);
    for (Task task : serving) {
      TaskUsage sample = samples.get(task.id());
      if (sample != null) {
        Resources size = Charges.size(seen, task);
        add(percents, Metric.CPU, sample.cpu(), size.cpu());
        add(percents, Metric.MEMORY, sample.memoryMebibytes(), size.memory());
      }
    }
    return new Observation(
        TimeUnit.NANOSECONDS.toMillis(store.host().nanoTime()),
        service.desiredCount(),
        tasks.size(),
        serving.size(),
        percents);
  }

  /** A task with a health check warms up until its first result. */
  private static boolean isServing(Catalog seen, Task task, int graceSeconds, Moment now) {
    int warmUp =
        task.progress().healthStatus() == HealthStatus.HEALTHY
            ? WARM_UP_SECONDS
            : Math.clamp(graceSeconds, WARM_UP_SECONDS, WARM_UP_SECONDS_MAX);
    long warmBefore = now.millis() - TimeUnit.SECONDS.toMillis(warmUp);
    Moment started = task.progress().startedAt();
    return started != null
        && started.millis() <= warmBefore
        && seen.isConnected(task.clusterName(), task.instanceId())
        && (task.progress().healthStatus() != HealthStatus.UNKNOWN || !hasCheck(seen, task));
  }

  private static boolean hasCheck(Catalog seen, Task task) {
    return ServerChecks.of(task).findAny().isPresent()
        || Charges.definition(seen, task).stream()
            .flatMap(each -> each.containerDefinitions().stream())
            .anyMatch(each -> each.isEssential() && each.healthCheck() != null);
  }

  private static void add(
      Map<Metric, Observation.Mean> percents, Metric metric, long used, long reserved) {
    if (reserved > 0) {
      percents.merge(
          metric, new Observation.Mean(PERCENT * used / reserved, 1), Observation.Mean::plus);
    }
  }

  /** Returns how many tasks the service may have beside the other work of its share. */
  private static long ceiling(Catalog seen, Service service) {
    String cluster = service.clusterName();
    String share = ServiceRecords.entitlement(seen, service).share();
    Resources each = Resources.of(ServiceRecords.demand(seen, service).need());
    return seen.liveTaskCount(cluster, service.group())
        + Sharing.policy(seen, cluster)
            .quota(share)
            .roomFor(Sharing.usage(seen, cluster, share), each);
  }

  private static String message(Service service, Decision decision) {
    String what =
        decision.count() == service.desiredCount()
            ? "cannot scale"
            : "has scaled from %s to %s tasks".formatted(service.desiredCount(), decision.count());
    return "(service %s) %s: %s.".formatted(service.serviceName(), what, decision.reason());
  }

  /** An obstacle is reported once after each change of the service. */
  private static boolean isNews(Service service, Decision decision) {
    long changed = service.deployments().getFirst().updatedAt().millis();
    return decision.count() != service.desiredCount()
        || service.events().stream()
            .filter(event -> event.createdAt().millis() >= changed)
            .map(Service.Event::message)
            .noneMatch(message(service, decision)::equals);
  }

  private void write(
      Draft draft, ScalableTarget target, Service seen, Decision decision, Moment now) {
    Service present = ScalingRows.service(draft, target).orElse(null);
    if (present == null
        || !ServiceDetails.goalOf(present).equals(ServiceDetails.goalOf(seen))
        || !ScalingRows.isUnchanged(draft, target)
        || !isNews(present, decision)) {
      return;
    }
    Service next = present;
    if (decision.count() != present.desiredCount()) {
      next = present.scaledTo(decision.count(), now);
      ScalingRows.put(draft, target.scaled(present.desiredCount(), decision.count(), now));
    }
    next =
        next.telling(
            store.host().randomUuid().toString(),
            now,
            message(present, decision),
            EventSubject.of(ServiceAction.OTHER));
    ServiceRecords.put(draft, ServiceRecords.joined(draft, present).with(next));
  }
}
