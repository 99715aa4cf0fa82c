package dev.ordinal.blox.api;

import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests to the cluster state service. */
record StateCalls(ApiContext site) {
  private static final String STATUS = "status";
  private static final String CLUSTER = "cluster";
  private static final String STARTED_BY = "startedBy";

  Listing<Item<TaskEntity>> tasks(Call call) {
    call.checkFilters(List.of(STATUS, CLUSTER, STARTED_BY));
    Optional<TaskStatus> status = call.parameter(STATUS).map(text -> of(TaskStatus.class, text));
    Optional<String> startedBy = call.parameter(STARTED_BY);
    Catalog catalog = site.store().current();
    return new Listing<>(
        clusters(catalog, call)
            .flatMap(catalog::tasks)
            .filter(each -> isAny(status, each.value().progress().lastStatus()))
            .filter(each -> startedBy.isEmpty() || startedBy.get().equals(each.value().startedBy()))
            .map(Item::of)
            .toList());
  }

  private static Stream<String> clusters(Catalog catalog, Call call) {
    Optional<String> wanted = call.cluster();
    return catalog.clusters().stream()
        .map(Cluster::clusterName)
        .filter(name -> isAny(wanted, name));
  }

  private static <T> boolean isAny(Optional<T> wanted, T present) {
    return wanted.isEmpty() || wanted.get().equals(present);
  }

  /** Returns the constant named {@code text}, ignoring case. */
  private static <E extends Enum<E>> E of(Class<E> type, String text) {
    return Arrays.stream(type.getEnumConstants())
        .filter(each -> each.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            ApiException.invalid(
                "Invalid status: '%s' is none of %s",
                text, Arrays.toString(type.getEnumConstants()).toLowerCase(Locale.ROOT)));
  }

  Item<TaskEntity> task(String cluster, String arn) {
    Optional<Versioned<Task>> task =
        Archive.including(site.store().current())
            .task(Call.clusterName(cluster), Realm.name(Realm.Kind.TASK, arn));
    return task.map(Item::of).orElseThrow(() -> ApiException.notFound("Task not found: %s", arn));
  }

  Listing<Item<InstanceEntity>> instances(Call call) {
    call.checkFilters(List.of(STATUS, CLUSTER));
    Optional<ContainerInstance.Status> status =
        call.parameter(STATUS).map(text -> of(ContainerInstance.Status.class, text));
    Catalog catalog = site.store().current();
    return new Listing<>(
        clusters(catalog, call)
            .flatMap(name -> catalog.instanceStates(name).stream())
            .filter(state -> isAny(status, state.instance().status()))
            .map(state -> Item.of(state, site.realm()))
            .toList());
  }

  Item<InstanceEntity> instance(String cluster, String arn) {
    Optional<InstanceState> state =
        site.store()
            .current()
            .instanceState(
                Call.clusterName(cluster), Realm.name(Realm.Kind.CONTAINER_INSTANCE, arn));
    return state
        .map(each -> Item.of(each, site.realm()))
        .orElseThrow(() -> ApiException.notFound("Instance not found: %s", arn));
  }
}
