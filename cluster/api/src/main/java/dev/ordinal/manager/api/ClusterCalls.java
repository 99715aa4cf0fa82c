package dev.ordinal.manager.api;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.inspect.JobRuns;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterSettings;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on clusters. */
record ClusterCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 100;
  private static final int PROVIDERS_MAX = 20;

  record Create(
      @Nullable String clusterName,
      @Nullable List<Tag> tags,
      @Nullable List<DescribedCluster.Entry> settings,
      @Nullable Kept configuration,
      @Nullable Kept serviceConnectDefaults,
      @Nullable List<String> capacityProviders,
      @Nullable List<CapacityProviderStrategy> defaultCapacityProviderStrategy) {
    /** Returns {@code base} with what this request sets. */
    private ClusterSettings applyTo(ClusterSettings base, Catalog catalog) {
      return base.updated(insights(settings), configuration, serviceConnectDefaults)
          .with(
              capacityProviders == null
                  ? base.capacityProviders()
                  : providers(capacityProviders, catalog),
              Objects.requireNonNullElse(
                  defaultCapacityProviderStrategy, base.defaultCapacityProviderStrategy()));
    }
  }

  record One(DescribedCluster cluster) {}

  /** Creates a cluster, or returns the existing one if it has what the request sets. */
  One create(Create asked, ApiRequest request) {
    String name = ApiRequest.name("cluster", Cluster.nameIn(asked.clusterName()));
    List<Tag> tags = Tags.checked(asked.tags());
    endJobsIfDeleted(name); // The manager that deleted it may have crashed before this step.

    site.store()
        .update(draft -> {
          if (draft.cluster(name).filter(Cluster::isActive).isEmpty()) {
            createNew(draft, name, asked, tags);
          } else if (!asked.applyTo(draft.settings(name), draft).equals(draft.settings(name))
              || !draft.tags(ResourceName.ofCluster(name)).containsAll(tags)) {
            throw EcsException.invalid(
                "The cluster %s exists with other settings or tags. Use UpdateCluster,"
                    + " PutClusterCapacityProviders or TagResource.",
                name);
          }
        });
    return changed(name);
  }

  private void createNew(Draft draft, String name, Create asked, List<Tag> tags) {
    if (draft.cluster(name).isEmpty()) {
      draft.createCounts(name, site.instancesMax());
    }
    for (AccountSetting form : AccountSetting.ARN_FORMATS) {
      // Whether a store has clusters decides the default, so the first cluster has to fix it.
      AccountSetting.Values stored = draft.stored(form);
      if (stored.byDefault() == null && !draft.hasClusters()) {
        draft.put(form, new AccountSetting.Values(stored.own(), AccountSetting.ENABLED));
      }
    }
    draft.put(new Cluster(site.realm().arn(Realm.Kind.CLUSTER, name), name, Cluster.Status.ACTIVE));
    draft.put(
        name,
        asked.applyTo(
            ClusterSettings.initial(draft.setting(AccountSetting.CONTAINER_INSIGHTS)), draft));
    draft.setTags(ResourceName.ofCluster(name), tags);
    FeatureRows.create(draft, name);
  }

  private One changed(String name) {
    Catalog now = site.store().latest();
    return new One(
        DescribedCluster.of(now.cluster(name).orElseThrow(), now, DescribedCluster.CHANGED));
  }

  /** The value of the only setting that clusters have; null: it is not given. */
  private static @Nullable String insights(@Nullable List<DescribedCluster.Entry> settings) {
    String known = AccountSetting.CONTAINER_INSIGHTS.wireName();
    String value = null;
    for (DescribedCluster.Entry each : ApiRequest.orEmpty(settings)) {
      if (!known.equals(each.name())) {
        throw EcsException.invalid(
            "The only setting of a cluster is %s, not %s.", known, each.name());
      }
      value = ApiRequest.given(each.value(), "The value of " + known);
    }
    return value;
  }

  /** The names of capacity providers, which must exist. */
  private static List<String> providers(List<String> asked, Catalog catalog) {
    if (asked.size() > PROVIDERS_MAX) {
      throw EcsException.invalid(
          "A cluster has at most %d capacity providers, not %d.", PROVIDERS_MAX, asked.size());
    }
    List<String> names =
        asked.stream()
            .map(text -> Realm.name(Realm.Kind.CAPACITY_PROVIDER, text))
            .distinct()
            .toList();
    for (String name : names) {
      if (!CapacityProvider.BUILT_IN.contains(name) && catalog.capacityProvider(name).isEmpty()) {
        throw EcsException.invalid(
            "The capacity provider %s does not exist. Create it with CreateCapacityProvider.",
            name);
      }
    }
    return names;
  }

  record Update(
      @Nullable String cluster,
      @Nullable List<DescribedCluster.Entry> settings,
      @Nullable Kept configuration,
      @Nullable Kept serviceConnectDefaults) {}

  /** Serves {@code UpdateCluster} and {@code UpdateClusterSettings}. What is not given stays. */
  One update(Update asked, ApiRequest request) {
    String insights = insights(asked.settings());
    return change(
        asked.cluster(),
        (present, _) ->
            present.updated(insights, asked.configuration(), asked.serviceConnectDefaults()));
  }

  record PutProviders(
      @Nullable String cluster,
      @Nullable List<String> capacityProviders,
      @Nullable List<CapacityProviderStrategy> defaultCapacityProviderStrategy) {}

  One putProviders(PutProviders asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.capacityProviders(), "capacityProviders");
    List<CapacityProviderStrategy> strategy =
        ApiRequest.orEmpty(asked.defaultCapacityProviderStrategy());
    return change(
        asked.cluster(), (present, catalog) -> present.with(providers(wanted, catalog), strategy));
  }

  private One change(
      @Nullable String cluster, BiFunction<ClusterSettings, Catalog, ClusterSettings> change) {
    String given = ApiRequest.given(cluster, "cluster");
    return changed(
        site.change(draft -> {
          String name = draft.activeCluster(given);
          draft.put(name, change.apply(draft.settings(name), draft));
          return name;
        }));
  }

  record Delete(@Nullable String cluster) {}

  /** Deletes an empty cluster, and ends its jobs and schedules. It can still be described. */
  One delete(Delete asked, ApiRequest request) {
    String given = ApiRequest.given(asked.cluster(), "cluster");
    DescribedCluster deleted =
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
              draft.count(name, ClusterCounter.RUNNING)
                  + draft.count(name, ClusterCounter.PENDING)
                  + UnplacedRows.waitingCount(draft, name),
              EcsException.Kind.CLUSTER_CONTAINS_TASKS,
              "tasks are active");
          Cluster cluster =
              new Cluster(
                  site.realm().arn(Realm.Kind.CLUSTER, name), name, Cluster.Status.INACTIVE);
          draft.put(cluster);
          return DescribedCluster.of(cluster, draft, DescribedCluster.CHANGED);
        });
    endJobsIfDeleted(Cluster.nameIn(given));
    return new One(deleted);
  }

  private void endJobsIfDeleted(String cluster) {
    if (site.store().current().cluster(cluster).filter(each -> !each.isActive()).isPresent()) {
      JobRuns.PROVIDER.ifPresent(jobs -> jobs.endWorkOfDeleted(site.store(), cluster));
    }
  }

  private static void requireNone(long count, EcsException.Kind kind, String what) {
    if (count > 0) {
      throw new EcsException(kind, "The Cluster cannot be deleted while %s.", what);
    }
  }

  record Describe(@Nullable List<String> clusters, @Nullable List<String> include) {
    Stream<String> names() {
      return clusters == null || clusters.isEmpty()
          ? Stream.of(Cluster.nameIn(null))
          : ApiRequest.given(clusters, "clusters", DESCRIBED_MAX).stream().map(Cluster::nameIn);
    }
  }

  record Several(List<DescribedCluster> clusters, List<Failure> failures) {}

  Several describe(Describe asked, ApiRequest request) {

    Catalog catalog = site.read(request);
    List<String> wanted = asked.names().toList();
    Found<Cluster> found = Found.of(site.realm(), Realm.Kind.CLUSTER, wanted, catalog::cluster);
    List<String> include =
        ApiRequest.include(
            asked.include(), "ATTACHMENTS", "CONFIGURATIONS", "SETTINGS", "STATISTICS", "TAGS");
    return new Several(
        found.map(each -> DescribedCluster.of(each, catalog, include)), found.failures());
  }

  record Listing(@Nullable Integer maxResults, @Nullable String nextToken) implements Page.Asked {}

  record Arns(List<String> clusterArns, @Nullable String nextToken) {}

  Arns list(Listing asked, ApiRequest request) {
    Stream<Cluster> listed =
        site.read(request).clusters().stream()
            .filter(Cluster::isActive)
            .filter(each -> request.rights().has(ClusterRight.READ_CLUSTER, each.clusterName()));
    Page<Cluster> page = Page.of(listed, Cluster::clusterName, false, asked);
    return new Arns(page.items().stream().map(Cluster::clusterArn).toList(), page.nextToken());
  }
}
