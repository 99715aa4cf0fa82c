package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import java.util.List;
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
    return change(asked, present -> Tags.with(present, more));
  }

  Done untag(Asked asked, ApiRequest request) {
    List<String> keys = ApiRequest.given(asked.tagKeys(), "tagKeys");
    return change(asked, present -> Tags.without(present, keys));
  }

  private Done change(Asked asked, UnaryOperator<List<Tag>> change) {
    site.store()
        .update(draft -> {
          ResourceName resource = resource(draft, asked);
          draft.setTags(resource, change.apply(draft.tags(resource)));
        });
    return new Done();
  }

  record Listed(List<Tag> tags) {}

  Listed list(Asked asked, ApiRequest request) {
    Catalog catalog = site.read(request);
    return new Listed(catalog.tags(resource(catalog, asked)));
  }

  private static ResourceName resource(Catalog catalog, Asked asked) {
    String arn = ApiRequest.given(asked.resourceArn(), "resourceArn");
    Realm.Kind kind =
        Realm.kind(arn)
            .orElseThrow(
                () -> EcsException.invalid("%s is not the ARN of a resource with tags.", arn));
    String name = Realm.name(kind, arn);
    if (kind == Realm.Kind.TASK_DEFINITION && !name.contains(":")) {
      throw EcsException.invalid("%s names no revision of the task definition.", arn);
    }
    List<ResourceName> found =
        clusters(catalog, kind, arn)
            .map(cluster -> new ResourceName(kind, cluster, name))
            .filter(each -> catalog.arn(each).isPresent())
            .toList();
    if (found.isEmpty()) {
      throw new EcsException(
          EcsException.Kind.RESOURCE_NOT_FOUND, "The resource %s was not found.", arn);
    }
    return found.size() == 1 ? found.getFirst() : onlyActive(catalog, found, arn);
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
