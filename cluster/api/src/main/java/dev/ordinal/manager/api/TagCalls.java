package dev.ordinal.manager.api;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on the tags of all kinds of resources. */
record TagCalls(ApiContext site) {
  record Asked(
      @Nullable String resourceArn, @Nullable List<Tag> tags, @Nullable List<String> tagKeys) {}

  record Done() {}

  Done tag(Asked asked, ApiRequest request) {
    List<Tag> more = ApiRequest.given(asked.tags(), "tags");
    return change(asked, request.rights(), present -> Tags.with(present, more));
  }

  Done untag(Asked asked, ApiRequest request) {
    List<String> keys = ApiRequest.given(asked.tagKeys(), "tagKeys");
    return change(asked, request.rights(), present -> Tags.without(present, keys));
  }

  private Done change(Asked asked, Rights rights, UnaryOperator<List<Tag>> change) {
    site.store()
        .update(draft -> {
          ResourceName resource =
              resource(Archive.including(draft), asked, each -> requireWrite(rights, each));
          if (!exists(draft, resource)) {
            throw EcsException.invalid(
                "The task %s has stopped and is archived, so its tags cannot change.",
                resource.name());
          }
          List<Tag> before = tags(draft, resource);
          List<Tag> after = change.apply(before);
          requireOwner(rights, draft, resource, after);
          if (!after.equals(before)) {
            setTags(draft, resource, before, after);
          }
        });
    return new Done();
  }

  private static void requireOwner(
      Rights rights, Catalog seen, ResourceName resource, List<Tag> after) {
    Ownership caller = rights.in(resource.cluster());
    if (resource.kind() == Realm.Kind.TASK) {
      caller.requireOwner(
          UnplacedRows.anyTask(seen, resource.cluster(), resource.name()).orElseThrow().value());
    } else if (resource.kind() == Realm.Kind.SERVICE) {
      Service service = seen.service(resource.cluster(), resource.name()).orElseThrow();
      ServiceRecords.requireOwner(rights, seen, service);
      List<Tag> before = seen.tags(resource);
      if (!Entitlement.tagsIn(after).equals(Entitlement.tagsIn(before))) {
        Entitlement usual = Entitlement.of(service);
        // An administrator can remove a tag that is not valid.
        caller.requireChange(
            usual, rights.hasAll(true) ? usual : usual.with(before), usual.with(after));
        Confinement.in(before).ifPresent(each -> requireSameTeam(each, after));
        seen.definition(service.taskDefinition())
            .ifPresent(definition ->
                Sandboxes.check(seen, resource.cluster(), ServiceRecords.share(after), definition));
      }
    }
  }

  private static void requireSameTeam(Confinement confinement, List<Tag> after) {
    if (after.stream()
        .anyMatch(tag ->
            tag.key().equals(Entitlement.SHARE_TAG) && !tag.value().equals(confinement.team()))) {
      throw EcsException.invalid(
          "The service has the limits and volumes of team %s. Create a new one in the other share.",
          confinement.team());
    }
  }

  private static List<Tag> tags(Catalog catalog, ResourceName resource) {
    return unplaced(catalog, resource)
        .map(UnplacedTask::tags)
        .orElseGet(() -> catalog.tags(resource));
  }

  private static void setTags(
      Draft draft, ResourceName resource, List<Tag> before, List<Tag> after) {
    UnplacedTask row = unplaced(draft, resource).orElse(null);
    if (row == null) {
      draft.setTags(resource, after);
    } else {
      Entitlement.checkTagChange(resource.kind(), before, after);
      UnplacedRows.put(draft, row.withTags(after));
    }
  }

  /** A task without an instance has its tags in its own row. */
  private static Optional<UnplacedTask> unplaced(Catalog catalog, ResourceName resource) {
    return resource.kind() == Realm.Kind.TASK
        ? UnplacedRows.find(catalog, resource.cluster(), resource.name()).map(Versioned::value)
        : Optional.empty();
  }

  record Listed(List<Tag> tags) {}

  Listed list(Asked asked, ApiRequest request) {
    Catalog catalog = Archive.including(site.read(request));
    return new Listed(
        tags(
            catalog,
            resource(catalog, asked, each -> requireRead(request.rights(), catalog, each))));
  }

  private static void requireWrite(Rights rights, ResourceName resource) {
    switch (resource.kind()) {
      case CLUSTER ->
          rights.require(ClusterRight.WRITE_CLUSTER, Attribution.inCluster(resource.name()));
      case SERVICE, TASK -> rights.in(Attribution.inCluster(resource.cluster())).requireWork();
      case CONTAINER_INSTANCE ->
          rights.require(ClusterRight.WRITE_CLUSTER, Attribution.inCluster(resource.cluster()));
      case TASK_DEFINITION ->
          rights.require(ClusterRight.WRITE_FAMILY, DefinitionRights.family(resource.name()));
      case CAPACITY_PROVIDER, CONTAINER -> rights.requireAll(true);
    }
  }

  private static void requireRead(Rights rights, Catalog catalog, ResourceName resource) {
    switch (resource.kind()) {
      case CLUSTER -> rights.require(ClusterRight.READ_CLUSTER, resource.name());
      case SERVICE, TASK, CONTAINER_INSTANCE -> {
        if (instanceOf(catalog, resource)
            .filter(id -> AgentKeys.serves(rights, catalog, resource.cluster(), id))
            .isEmpty()) {
          rights.require(ClusterRight.READ_CLUSTER, resource.cluster());
        }
      }
      case TASK_DEFINITION ->
          rights.require(ClusterRight.READ_FAMILY, DefinitionRights.family(resource.name()));
      case CAPACITY_PROVIDER, CONTAINER -> rights.requireSome(ClusterRight.READ_CLUSTER);
    }
  }

  /** The instance whose agent may read the tags, for the task metadata endpoint. */
  private static Optional<String> instanceOf(Catalog catalog, ResourceName resource) {
    return resource.kind() == Realm.Kind.TASK
        ? catalog.task(resource.cluster(), resource.name()).map(task -> task.value().instanceId())
        : Optional.of(resource.name())
            .filter(_ -> resource.kind() == Realm.Kind.CONTAINER_INSTANCE);
  }

  private static ResourceName resource(Catalog catalog, Asked asked, Consumer<ResourceName> guard) {
    String arn = ApiRequest.given(asked.resourceArn(), "resourceArn");
    Realm.Kind kind =
        Realm.kind(arn)
            .orElseThrow(
                () -> EcsException.invalid("%s is not the ARN of a resource with tags.", arn));
    String name = Realm.name(kind, arn);
    if (kind == Realm.Kind.TASK_DEFINITION && !name.contains(":")) {
      throw EcsException.invalid("%s names no revision of the task definition.", arn);
    }
    List<ResourceName> possible =
        clusters(catalog, kind, arn).map(cluster -> new ResourceName(kind, cluster, name)).toList();
    if (possible.size() == 1) {
      guard.accept(possible.getFirst()); // A stranger does not learn whether it exists.
    }
    List<ResourceName> found = possible.stream().filter(each -> exists(catalog, each)).toList();
    if (found.isEmpty()) {
      throw new EcsException(
          EcsException.Kind.RESOURCE_NOT_FOUND, "The resource %s was not found.", arn);
    }
    ResourceName resource = found.size() == 1 ? found.getFirst() : onlyActive(catalog, found, arn);
    guard.accept(resource);
    return resource;
  }

  private static boolean exists(Catalog catalog, ResourceName resource) {
    return catalog.arn(resource).isPresent() || unplaced(catalog, resource).isPresent();
  }

  /** The clusters that the resource can be in. A short ARN does not say which it is. */
  private static Stream<String> clusters(Catalog catalog, Realm.Kind kind, String arn) {
    return switch (kind) {
      case CLUSTER, TASK_DEFINITION, CAPACITY_PROVIDER, CONTAINER -> Stream.of("");
      case SERVICE, TASK, CONTAINER_INSTANCE ->
          Realm.cluster(kind, arn)
              .map(Stream::of)
              .orElseGet(() -> catalog.clusters().stream().map(Cluster::clusterName));
    };
  }

  /** Services of several clusters can have the same short ARN. */
  private static ResourceName onlyActive(Catalog catalog, List<ResourceName> found, String arn) {
    List<ResourceName> active =
        found.stream()
            .filter(each ->
                catalog
                    .service(each.cluster(), each.name())
                    .filter(service -> service.isActive() && service.serviceArn().equals(arn))
                    .isPresent())
            .toList();
    if (active.size() != 1) {
      throw EcsException.invalid(
          "%s exists in the clusters %s. Use the long ARN, which ends with /CLUSTER/%s.",
          arn, found.stream().map(ResourceName::cluster).toList(), found.getFirst().name());
    }
    return active.getFirst();
  }
}
