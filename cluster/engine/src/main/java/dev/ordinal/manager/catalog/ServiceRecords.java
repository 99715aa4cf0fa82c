package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDetails;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.Waiting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads and writes the two records of a service together. */
@Internal
public final class ServiceRecords {
  private static final Shelf<ServiceDetails> DETAILS =
      new Shelf<>("service-details", ServiceDetails.class);

  private ServiceRecords() {}

  public static Optional<ManagedService> find(Catalog catalog, String cluster, String name) {
    return catalog.service(cluster, name).map(service -> joined(catalog, service));
  }

  /** Whether {@code key} is that of one of the two records. */
  static boolean has(Key key) {
    return Keys.SERVICES.has(key) || Keys.parts(key).get(1).equals(DETAILS.name());
  }

  /** Returns {@code service} with its details. */
  public static ManagedService joined(Catalog catalog, Service service) {
    return ManagedService.of(service, details(catalog, service).orElse(null));
  }

  private static Optional<ServiceDetails> details(Catalog catalog, Service service) {
    return DETAILS.in(service.clusterName()).strictly(catalog, service.serviceName());
  }

  /** The IDs of the instances whose tasks no longer count for the service. */
  public static Set<String> lostInstances(Catalog catalog, Service service) {
    return details(catalog, service).stream()
        .flatMap(each -> each.lostInstances().stream())
        .filter(id -> !catalog.isConnected(service.clusterName(), id))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** How a service stands that has this many tasks, with lost ones but without stopping ones. */
  public static ServiceStanding standing(
      Catalog catalog, Service service, int running, int pending) {
    String cluster = service.clusterName();
    List<Task> lost =
        lostInstances(catalog, service).stream()
            .flatMap(id -> catalog.tasksOn(cluster, id).stream())
            .map(Versioned::value)
            .filter(task -> task.group().equals(service.group()) && !task.progress().isToStop())
            .toList();
    int lostRunning = Math.toIntExact(lost.stream().filter(Task::isRunning).count());
    int desired =
        service.isDaemon() && service.isActive()
            ? demand(catalog, service).daemonPlaces(catalog.forPlacement(cluster)).size()
            : service.desiredCount();
    WaitReason reason =
        Sharing.policy(catalog, cluster).isPaused(Service.SCHEDULER)
            ? new WaitReason.Paused(Service.SCHEDULER)
            : WaitRecords.find(catalog, cluster, Waiting.Kind.SERVICE, service.serviceName())
                .map(Waiting::reason)
                .orElse(null);
    return new ServiceStanding(
        joined(catalog, service),
        reason,
        desired,
        running - lostRunning,
        pending - (lost.size() - lostRunning));
  }

  /** Whether the store has these details. It does not after a change by release 0.2.0. */
  public static boolean isStored(Catalog catalog, ManagedService service) {
    return details(catalog, service.service()).equals(Optional.of(service.details()));
  }

  /** Writes the records that differ from the stored ones. */
  public static void put(Draft draft, ManagedService managed) {
    Service service = managed.service();
    String cluster = service.clusterName();
    Optional<Service> before = draft.service(cluster, service.serviceName());
    if (!before.equals(Optional.of(service))) {
      draft.put(cluster, service);
    }
    boolean keepsGoal =
        before.map(ServiceDetails::goalOf).equals(Optional.of(ServiceDetails.goalOf(service)));
    ServiceDetails details =
        managed.details().withGeneration(generation(draft, service) + (keepsGoal ? 0 : 1));
    if (!details(draft, service).equals(Optional.of(details))) {
      draft.put(DETAILS.in(cluster), service.serviceName(), details);
    }
  }

  /** Grows with each change of the service's goal. It does not read the row that has the events. */
  public static long generation(Catalog catalog, Service service) {
    return details(catalog, service).map(ServiceDetails::generation).orElse(0L);
  }

  /** Sets the generation, if the service has details. It must grow. */
  public static void putGeneration(Draft draft, Service service, long generation) {
    details(draft, service)
        .map(each -> each.withGeneration(generation))
        .ifPresent(
            next -> draft.put(DETAILS.in(service.clusterName()), service.serviceName(), next));
  }

  /** Deletes the details of services that are no longer in the store. */
  public static void deleteOrphans(ClusterStore store, Catalog seen) {
    List<ServiceDetails> orphans =
        seen.all(DETAILS).stream().filter(each -> isOrphan(seen, each)).toList();
    for (ServiceDetails orphan : orphans) {
      boolean _ =
          store.changeIf(
              now -> isOrphan(now, orphan),
              draft -> draft.delete(DETAILS.in(orphan.cluster()), orphan.serviceName()));
    }
  }

  private static boolean isOrphan(Catalog catalog, ServiceDetails details) {
    return catalog
        .view()
        .get(Keys.SERVICES.key(details.cluster(), details.serviceName()))
        .isEmpty();
  }

  /** The precedence and share of the service's new tasks. */
  public static Entitlement entitlement(Catalog seen, Service service) {
    return Entitlement.of(service).with(tags(seen, service));
  }

  public static List<Tag> tags(Catalog seen, Service service) {
    return seen.tags(ResourceName.ofService(service.clusterName(), service.serviceName()));
  }

  /** Returns a definition as the service runs it, with its {@link Confinement} and sandbox. */
  public static Optional<TaskDefinition> definition(Catalog seen, Service service, String arn) {
    return seen.definition(arn)
        .map(found -> Confinement.apply(tags(seen, service), found))
        .map(found -> Sandboxes.apply(seen, service.clusterName(), share(seen, service), found));
  }

  /** Returns the demand of the service with all its deployments. */
  public static ServiceDemand demand(Catalog seen, Service service) {
    return ServiceDemand.ofAll(service, arn -> definition(seen, service, arn));
  }

  /** Throws {@link EcsException} unless the caller may change the service. */
  public static void requireOwner(Rights rights, Catalog seen, Service service) {
    Ownership caller = rights.in(service.clusterName());
    caller.requireWork();
    // Others need not read the tags, so they can repair one that is not valid.
    if (caller.isOfTeam()) {
      caller.requireOwner("service " + service.serviceName(), entitlement(seen, service).share());
    }
  }

  /**
   * Returns the service's share. Unlike {@link #entitlement}, it accepts tags that are not valid.
   */
  public static String share(Catalog seen, Service service) {
    return share(tags(seen, service));
  }

  /** The same for a service with these tags. */
  public static String share(List<Tag> tags) {
    return Confinement.in(tags)
        .map(Confinement::team)
        .or(() ->
            tags.stream()
                .filter(tag -> tag.key().equals(Entitlement.SHARE_TAG))
                .map(Tag::value)
                .findAny())
        .orElse(Entitlement.DEFAULT_SHARE);
  }
}
