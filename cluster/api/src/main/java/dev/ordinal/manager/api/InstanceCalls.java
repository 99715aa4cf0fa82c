package dev.ordinal.manager.api;

import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ContainerInstance.Status;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on container instances, except their registration. */
record InstanceCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 100;
  private static final int UPDATED_MAX = 10;

  /** In one transaction. */
  private static final int GIVEN_UP_MAX = 200;

  /** Statuses of Amazon ECS that no instance has here, as registration is one transaction. */
  private static final List<String> TRANSIENT =
      List.of("REGISTERING", "DEREGISTERING", "REGISTRATION_FAILED");

  /** The ID in {@code text}, an ARN or the ID itself, for a request about {@code cluster}. */
  static String id(@Nullable String cluster, String text) {
    return Realm.nameIn(Cluster.nameIn(cluster), Realm.Kind.CONTAINER_INSTANCE, text);
  }

  record Deregister(
      @Nullable String cluster, @Nullable String containerInstance, @Nullable Boolean force) {}

  record One(DescribedInstance containerInstance) {}

  /** Deregisters an instance. With {@code force}, its tasks count as stopped. */
  One deregister(Deregister asked, ApiRequest request) {
    String id =
        id(asked.cluster(), ApiRequest.given(asked.containerInstance(), "containerInstance"));
    try {
      return deregister(asked, id);
    } catch (EcsException failure) {
      // These are the errors of a counter that is wrong or missing.
      boolean mayBeCounter = failure.kind() == EcsException.Kind.CLIENT || failure.isOfTheService();
      String cluster = Cluster.nameIn(asked.cluster());
      Catalog seen = site.store().latest();
      if (!mayBeCounter
          || seen.cluster(cluster).isEmpty()
          || new CounterAudit(seen, cluster).all().isEmpty()) {
        throw failure;
      }
      boolean _ = new CounterRepair(site.store(), cluster).repairAndLog();
      return deregister(asked, id);
    }
  }

  private One deregister(Deregister asked, String id) {
    if (Boolean.TRUE.equals(asked.force())) {
      giveUpTasks(asked.cluster(), id);
    }
    return new One(
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          InstanceState state =
              draft
                  .instanceState(cluster, id)
                  .filter(each -> each.instance().isRegistered())
                  .orElseThrow(InstanceCalls::notFound);
          if (!state.tasks().isEmpty()) {
            throw EcsException.invalid("Found running tasks on the instance.");
          }
          draft.deleteRoom(cluster, id);
          ContainerInstance gone = state.instance().deregistered(site.now());
          draft.put(cluster, id, gone);
          draft.count(cluster, ClusterCounter.INSTANCES, -1);
          return DescribedInstance.of(state.with(gone));
        }));
  }

  /**
   * Needs several transactions, as their size is limited. The instance is drained first, so no new
   * task arrives meanwhile.
   */
  private void giveUpTasks(@Nullable String cluster, String id) {
    boolean hasMore = true;
    while (hasMore) {
      hasMore = site.change(draft -> giveUpSome(draft, cluster, id));
    }
  }

  private boolean giveUpSome(Draft draft, @Nullable String cluster, String id) {
    String name = draft.activeCluster(cluster);
    ContainerInstance instance = draft.instance(name, id).orElseThrow(InstanceCalls::notFound);
    if (instance.status() == Status.ACTIVE) {
      draft.put(name, id, instance.with(Status.DRAINING));
    }
    List<Versioned<Task>> tasks = draft.tasksOn(name, id);
    tasks.stream()
        .map(Versioned::value)
        .limit(GIVEN_UP_MAX)
        .forEach(task -> draft.update(task, Overruns.lost(task, Task.DEREGISTERED, site.now())));
    return tasks.size() > GIVEN_UP_MAX;
  }

  static EcsException notFound() {
    return EcsException.invalid("The referenced container instance was not found.");
  }

  record Describe(
      @Nullable String cluster,
      @Nullable List<String> containerInstances,
      @Nullable List<String> include) {}

  record Several(List<DescribedInstance> containerInstances, List<Failure> failures) {}

  Several describe(Describe asked, ApiRequest request) {
    List<String> wanted =
        ApiRequest.given(asked.containerInstances(), "containerInstances", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    List<String> include = ApiRequest.include(asked.include(), "TAGS", "CONTAINER_INSTANCE_HEALTH");
    return described(
        catalog, catalog.activeCluster(asked.cluster()), wanted, include, request.rights());
  }

  private Several described(
      Catalog catalog, String cluster, List<String> wanted, List<String> include, Rights rights) {
    Function<String, Optional<InstanceState>> lookup =
        id ->
            catalog
                .instanceState(cluster, id)
                .filter(_ -> AgentKeys.sees(rights, catalog, cluster, id));
    var found =
        Found.in(
            catalog.arnFormat(site.realm()),
            cluster,
            Realm.Kind.CONTAINER_INSTANCE,
            wanted,
            lookup);
    return new Several(
        found.map(state -> DescribedInstance.of(state, catalog, include)), found.failures());
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String filter,
      @Nullable String status,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {}

  record Arns(List<String> containerInstanceArns, @Nullable String nextToken) {}

  /** Lists active and draining instances, unless the request names a status. */
  Arns list(Listing asked, ApiRequest request) {
    Optional<InstanceQuery> filter = Optional.ofNullable(asked.filter()).map(PlacementRules::query);
    if (asked.status() != null && TRANSIENT.contains(asked.status())) {
      String _ = site.read(request).activeCluster(asked.cluster());
      return new Arns(List.of(), null);
    }
    Status status =
        asked.status() == null
            ? null
            : ApiRequest.constant(Status.class, asked.status(), Status.ACTIVE);
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Stream<InstanceState> listed =
        catalog
            .instanceStatesFrom(cluster, asked.after())
            .filter(state -> isListed(state.instance().status(), status))
            .filter(state -> filter.isEmpty() || filter.get().matches(state.forPlacement()));
    Page<InstanceState> page = Page.of(listed, InstanceState::id, false, asked);
    return new Arns(
        page.items().stream().map(state -> state.instance().containerInstanceArn()).toList(),
        page.nextToken());
  }

  private static boolean isListed(Status status, @Nullable Status wanted) {
    return wanted == null ? status != Status.INACTIVE : status == wanted;
  }

  record Update(
      @Nullable String cluster,
      @Nullable List<String> containerInstances,
      @Nullable String status) {}

  /** Activates or drains instances. */
  Several updateState(Update asked, ApiRequest request) {
    List<String> wanted =
        ApiRequest.given(asked.containerInstances(), "containerInstances", UPDATED_MAX);
    Status status =
        ApiRequest.constant(
            Status.class, ApiRequest.given(asked.status(), "status"), Status.ACTIVE);
    if (status == Status.INACTIVE) {
      throw EcsException.invalid("Container instance status should be one of [ACTIVE, DRAINING].");
    }
    String cluster =
        site.change(draft -> {
          String name = draft.activeCluster(asked.cluster());
          for (String text : wanted) {
            String id = id(name, text);
            draft
                .registered(name, id)
                .ifPresent(instance -> draft.put(name, id, withStatus(instance, status)));
          }
          return name;
        });
    Several all = described(site.store().latest(), cluster, wanted, List.of(), request.rights());
    List<Failure> failures = new ArrayList<>(all.failures());
    List<DescribedInstance> updated = new ArrayList<>();
    for (DescribedInstance each : all.containerInstances()) {
      ContainerInstance instance = each.instance();
      if (instance.status() == Status.INACTIVE) {
        failures.add(new Failure(instance.containerInstanceArn(), Status.INACTIVE.name()));
      } else {
        updated.add(each);
      }
    }
    return new Several(updated, failures);
  }

  /** An operator who activates an instance has repaired it, so its quarantines end. */
  private static ContainerInstance withStatus(ContainerInstance instance, Status status) {
    return (status == Status.ACTIVE ? instance.withQuarantines(List.of()) : instance).with(status);
  }

  record UpdateAgent(@Nullable String cluster, @Nullable String containerInstance) {}

  /** Always refused: managers do not update agents. */
  One updateAgent(UpdateAgent asked, ApiRequest request) {
    String id =
        id(asked.cluster(), ApiRequest.given(asked.containerInstance(), "containerInstance"));
    Catalog catalog = site.read(request);
    if (catalog.instance(catalog.activeCluster(asked.cluster()), id).isEmpty()) {
      throw notFound();
    }
    throw new EcsException(
        EcsException.Kind.NO_UPDATE_AVAILABLE, "There is no update available for your agent.");
  }
}
