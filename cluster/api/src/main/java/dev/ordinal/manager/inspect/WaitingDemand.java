package dev.ordinal.manager.inspect;

import com.google.common.collect.Streams;
import dev.ordinal.engine.provisioning.RequestQueue;
import dev.ordinal.engine.queue.CatalogHeads;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.ServiceProviders;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the work of all schedulers that waits in a cluster. It reads every job. */
public record WaitingDemand(Inspector inspector, String cluster) {

  private Catalog seen() {
    return inspector.catalog();
  }

  /** Daemons are left out, as another instance would not help them. */
  public List<UnmetDemand.Tasks> tasks() {
    RequestQueue requests = new RequestQueue(seen(), cluster);
    return Streams.concat(
            seen()
                .services(cluster)
                .filter(service -> service.isActive() && !service.isDaemon())
                .flatMap(service ->
                    seen()
                        .documents()
                        .unreadable()
                        .tolerating(service::serviceArn, () -> Optional.of(missing(service)))
                        .stream()
                        .flatMap(List::stream)),
            requests.units().stream()
                .flatMap(unit -> requests.backlog().work(unit.owner()).stream())
                .map(UnmetDemand.Tasks::of),
            jobs(),
            CatalogHeads.work(seen(), cluster)
                .filter(work -> work.owner().startsWith(Entitlement.KIT_GROUP))
                .map(UnmetDemand.Tasks::of))
        .toList();
  }

  /** Only the head of a custom scheduler's queue says which instances it has declined. */
  private Stream<UnmetDemand.Tasks> jobs() {
    Map<Shape, Shape> declining =
        CatalogHeads.work(seen(), cluster)
            .map(WaitingWork::shape)
            .filter(shape -> !shape.declined().isEmpty())
            .collect(
                Collectors.toMap(
                    shape -> shape.declining(List.of()), shape -> shape, (first, _) -> first));
    return JobWaits.PROVIDER.stream()
        .flatMap(jobs -> jobs.demand(seen(), cluster))
        .map(each ->
            new UnmetDemand.Tasks(
                each.owner(),
                declining.getOrDefault(each.shape(), each.shape()),
                each.count(),
                each.isHeld()));
  }

  private List<UnmetDemand.Tasks> missing(Service service) {
    ServiceStanding standing =
        inspector.standing(service, seen().liveTasks(cluster, service.group()));
    ServiceProviders providers = new ServiceProviders(seen(), standing.managed());
    WaitReason reason = standing.waitReason();
    boolean isStuck =
        reason instanceof WaitReason.NoPlace || reason instanceof WaitReason.AtCeiling;
    int count =
        Math.max(
            isStuck ? toGoOn(service, providers) : 0,
            standing.desired() - standing.running() - standing.pending());
    if (count <= 0) {
      return List.of();
    }
    ServiceDemand demand = ServiceRecords.demand(seen(), service);
    String deployment = standing.managed().revision().id();
    boolean isHeld =
        reason instanceof WaitReason.Failing
            || StorageWait.of(reason).isPresent()
            || standing.managed().isHalted()
            || isBoundToHomes(service);
    return providers.next(deployment, count).stream()
        .map(batch ->
            new UnmetDemand.Tasks(
                service.group(),
                new Shape(
                    ServiceRecords.entitlement(seen(), service),
                    demand.need(),
                    ServiceProviders.rules(seen(), service, demand, deployment, batch.providers()),
                    1,
                    Overruns.NEVER),
                batch.count(),
                isHeld))
        .toList();
  }

  /** A stuck service must replace the tasks of draining instances, and deploy at least one. */
  private static int toGoOn(Service service, ServiceProviders providers) {
    List<Task> staying = providers.staying().toList();
    long done =
        staying.stream()
            .filter(task ->
                service.isOfNewest(task)
                    && task.progress().healthStatus() != HealthStatus.UNHEALTHY)
            .count();
    return Math.max(done < service.desiredCount() ? 1 : 0, service.desiredCount() - staying.size());
  }

  /** Whether each task of a service must run where its data is. */
  private boolean isBoundToHomes(Service service) {
    return VolumeHomes.binding(seen(), service).stream()
            .mapToInt(home -> home.tasks() + home.idle())
            .sum()
        >= service.desiredCount();
  }

  /** Returns a test for the tasks that keep an instance from being idle. */
  public Predicate<Placed> isWork() {
    Set<String> daemons =
        seen()
            .services(cluster)
            .filter(Service::isDaemon)
            .map(Service::group)
            .collect(Collectors.toSet());
    return task ->
        !daemons.contains(task.group())
            && !Entitlement.ofGroup(task.group()).equals(Entitlement.OF_DAEMON);
  }
}
