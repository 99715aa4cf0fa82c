package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on clusters. */
record ClusterCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 100;

  /** A cluster with its counts. */
  record Described(
      @JsonUnwrapped Cluster cluster,
      long registeredContainerInstancesCount,
      long runningTasksCount,
      long pendingTasksCount,
      long activeServicesCount) {
    private static Described of(Cluster cluster, Catalog catalog) {
      String name = cluster.clusterName();
      return new Described(
          cluster,
          catalog.count(name, ClusterCounter.INSTANCES),
          catalog.count(name, ClusterCounter.RUNNING),
          catalog.count(name, ClusterCounter.PENDING),
          catalog.count(name, ClusterCounter.SERVICES));
    }
  }

  record Create(@Nullable String clusterName) {}

  record One(Described cluster) {}

  /** Creates a cluster, or returns the existing one. */
  One create(Create asked, ApiRequest request) {
    String name = ApiRequest.name("cluster", Cluster.nameIn(asked.clusterName()));
    Cluster created =
        new Cluster(site.realm().arn(Realm.Kind.CLUSTER, name), name, Cluster.Status.ACTIVE);
    site.store()
        .update(draft -> {
          Optional<Cluster> present = draft.cluster(name);
          if (present.isEmpty()) {
            draft.createCounts(name, site.instancesMax());
          }
          if (present.filter(Cluster::isActive).isEmpty()) {
            draft.put(created);
          }
        });
    return new One(Described.of(created, site.store().latest()));
  }

  record Delete(@Nullable String cluster) {}

  /** Deletes an empty cluster. It can still be described. */
  One delete(Delete asked, ApiRequest request) {
    String given = ApiRequest.given(asked.cluster(), "cluster");
    Described deleted =
        site.change(draft -> {
          String name = draft.activeCluster(given);
          requireNone(
              draft.count(name, ClusterCounter.INSTANCES),
              EcsException.Kind.CLUSTER_CONTAINS_CONTAINER_INSTANCES,
              "container instances are active or draining");
          requireNone(
              draft.count(name, ClusterCounter.SERVICES),
              EcsException.Kind.CLUSTER_CONTAINS_SERVICES,
              "services are active");
          requireNone(
              draft.count(name, ClusterCounter.RUNNING) + draft.count(name, ClusterCounter.PENDING),
              EcsException.Kind.CLUSTER_CONTAINS_TASKS,
              "tasks are active");
          Cluster cluster =
              new Cluster(
                  site.realm().arn(Realm.Kind.CLUSTER, name), name, Cluster.Status.INACTIVE);
          draft.put(cluster);
          return Described.of(cluster, draft);
        });
    return new One(deleted);
  }

  private static void requireNone(long count, EcsException.Kind kind, String what) {
    if (count > 0) {
      throw new EcsException(kind, "The Cluster cannot be deleted while %s.", what);
    }
  }

  record Describe(@Nullable List<String> clusters) {}

  record Several(List<Described> clusters, List<Failure> failures) {}

  Several describe(Describe asked, ApiRequest request) {
    List<String> names =
        asked.clusters() == null || asked.clusters().isEmpty()
            ? List.of(Cluster.nameIn(null))
            : ApiRequest.given(asked.clusters(), "clusters", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    List<String> wanted = names.stream().map(Cluster::nameIn).toList();
    Found<Cluster> found = Found.of(site.realm(), Realm.Kind.CLUSTER, wanted, catalog::cluster);
    return new Several(found.map(each -> Described.of(each, catalog)), found.failures());
  }

  record Listing(@Nullable Integer maxResults, @Nullable String nextToken) implements Page.Asked {}

  record Arns(List<String> clusterArns, @Nullable String nextToken) {}

  Arns list(Listing asked, ApiRequest request) {
    Stream<Cluster> listed = site.read(request).clusters().stream().filter(Cluster::isActive);
    Page<Cluster> page = Page.of(listed, Cluster::clusterName, false, asked);
    return new Arns(page.items().stream().map(Cluster::clusterArn).toList(), page.nextToken());
  }
}
