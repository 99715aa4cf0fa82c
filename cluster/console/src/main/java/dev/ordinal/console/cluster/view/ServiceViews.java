package dev.ordinal.console.cluster.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.Comparison.Fact;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ScalingRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.dns.ServiceNames;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.RolloutStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.scaling.ScalableTarget;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.manager.waiting.Waiting;
import java.util.ArrayList;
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

  /** A service in a list. Tasks that are stopping or lost do not count. */
  public record Line(
      String name,
      String share,
      String definition,
      boolean daemon,
      ServiceStanding.State state,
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

  /** A service with its deployments, the primary one first, its latest events, and why it waits. */
  public record Detail(
      Line service,
      String group,
      Service.DeploymentConfiguration limits,
      List<Rollout> deployments,
      List<Service.Event> events,
      List<String> waiting,
      List<String> addresses,
      List<String> scaling) {}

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
        service.events().stream().limit(EVENTS_MAX).toList(),
        WaitRecords.find(catalog, cluster, Waiting.Kind.SERVICE, line.name())
            .map(found -> WaitWords.sentences(found.reason()))
            .orElse(List.of()),
        addresses(catalog, managed),
        ScalingRows.of(catalog, service).map(ServiceViews::scaling).orElse(List.of()));
  }

  /** Returns its aliases, its names in Cloud Map, and its name in the cluster's domain. */
  private static List<String> addresses(Catalog catalog, ManagedService managed) {
    Service service = managed.service();
    List<String> all = new ArrayList<>();
    FeatureRows.connects(catalog, service)
        .forEach(connect ->
            connect
                .aliases()
                .forEach(alias ->
                    all.add(
                        "%s:%s in %s".formatted(alias.name(), alias.port(), connect.namespace()))));
    all.addAll(CloudMapRows.dnsNames(CloudMapRows.registries(catalog, managed.revision())));
    if (managed.revision().template().hasTargets()) {
      all.add(String.join(".", service.serviceName(), service.clusterName(), ServiceNames.DOMAIN));
    }
    return all.stream().distinct().toList();
  }

  private static List<String> scaling(ScalableTarget target) {
    ScalableTarget.Bounds bounds = target.bounds();
    List<String> all =
        new ArrayList<>(List.of("%s to %s tasks".formatted(bounds.min(), bounds.max())));
    target
        .policies()
        .forEach(each ->
            all.add(
                "%s at %s %%".formatted(each.goal().metric().word(), each.goal().percentText())));
    if (bounds.suspended().out()) {
      all.add("growth suspended");
    }
    if (bounds.suspended().in()) {
      all.add("shrinking suspended");
    }
    return all;
  }

  /** The difference between the services of two moments. */
  public static Comparison compare(List<Line> before, List<Line> after) {
    return Comparison.of(before, after, Line::name, Line::name, FACTS);
  }

  private static Rollout rollout(
      ManagedService managed, Deployment deployment, Line line, Multiset<TaskEntry.Kind> all) {
    Multiset<TaskEntry.Kind> tasks =
        Multisets.filter(all, kind -> kind.deployment().equals(deployment.id()));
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
    ServiceStanding standing =
        ServiceRecords.standing(
            catalog,
            service,
            count(tasks, TaskLine.State.RUNNING),
            count(tasks, TaskLine.State.PENDING));
    return new Line(
        service.serviceName(),
        ServiceRecords.share(catalog, service),
        TaskLine.definition(service.taskDefinition()),
        service.isDaemon(),
        standing.state(),
        standing.desired(),
        standing.running(),
        standing.pending(),
        service.deployments().isEmpty()
            ? service.createdAt()
            : service.deployments().getFirst().createdAt());
  }

  private static int count(Multiset<TaskEntry.Kind> tasks, TaskLine.State state) {
    return Multisets.filter(tasks, kind -> kind.state() == state).size();
  }
}
