package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ManagedScaling;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The operations on capacity providers. */
record CapacityProviderCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 100;
  private static final int STORED_MAX = 1_000;
  private static final int GROUP_LENGTH_MAX = 4_096;

  record Described(@JsonUnwrapped CapacityProvider provider, String type, List<Tag> tags) {
    private static Described of(CapacityProvider provider, Catalog catalog, boolean withTags) {
      String name = provider.name();
      return new Described(
          provider,
          CapacityProvider.BUILT_IN.contains(name) ? name : "EC2_AUTOSCALING",
          withTags ? catalog.tags(ResourceName.ofCapacityProvider(name)) : List.of());
    }
  }

  record One(Described capacityProvider) {}

  record Change(
      @Nullable String name, @Nullable Kept autoScalingGroupProvider, @Nullable List<Tag> tags) {
    private Kept group() {
      Kept group = ApiRequest.given(autoScalingGroupProvider, "autoScalingGroupProvider");
      if (!group.json().isObject() || group.toString().length() > GROUP_LENGTH_MAX) {
        throw EcsException.invalid(
            "autoScalingGroupProvider is an object of at most %d characters.", GROUP_LENGTH_MAX);
      }
      ManagedScaling.check(group);
      return group;
    }
  }

  /** Creates a provider, or returns the existing one if it is the same. */
  One create(Change asked, ApiRequest request) {
    String name = ApiRequest.name("capacity provider", ApiRequest.given(asked.name(), "name"));
    if (CapacityProvider.BUILT_IN.contains(name)) {
      throw EcsException.invalid(
          "The capacity provider %s is built in. Choose another name.", name);
    }
    CapacityProvider created = CapacityProvider.of(site.realm(), name, asked.group());
    List<Tag> tags = Tags.checked(asked.tags());
    Catalog seen = site.store().current();
    site.store()
        .update(draft -> {
          ResourceName resource = ResourceName.ofCapacityProvider(name);
          Optional<CapacityProvider> present = draft.capacityProvider(name);
          if (present.isPresent()) {
            if (!present.get().equals(created) || !draft.tags(resource).containsAll(tags)) {
              throw EcsException.client(
                  "The capacity provider %s exists already."
                      + " Use UpdateCapacityProvider or TagResource.",
                  name);
            }
            return;
          } else if (draft.capacityProviders().count() >= STORED_MAX) {
            throw EcsException.client(
                "There are %d capacity providers, which is the limit. Delete one first.",
                STORED_MAX);
          }
          draft.put(created);
          ProviderRows.noteNew(draft, seen, name);
          draft.setTags(resource, tags);
        });
    return new One(Described.of(created, site.store().latest(), true));
  }

  One update(Change asked, ApiRequest request) {
    Kept group = asked.group();
    return new One(
        site.change(draft -> {
          CapacityProvider updated =
              stored(draft, ApiRequest.given(asked.name(), "name")).updated(group);
          draft.put(updated);
          return Described.of(updated, draft, true);
        }));
  }

  record Delete(@Nullable String capacityProvider) {}

  /** Deletes a provider that no cluster has. */
  One delete(Delete asked, ApiRequest request) {
    String given = ApiRequest.given(asked.capacityProvider(), "capacityProvider");
    return new One(
        site.change(draft -> {
          CapacityProvider provider = stored(draft, given);
          for (Cluster cluster : draft.clusters()) {
            String name = cluster.clusterName();
            if (cluster.isActive()
                && draft.settings(name).capacityProviders().contains(provider.name())) {
              throw new EcsException(
                  EcsException.Kind.RESOURCE_IN_USE,
                  "The cluster %s has the capacity provider %s."
                      + " Remove it with PutClusterCapacityProviders.",
                  name,
                  provider.name());
            }
          }
          draft.delete(provider);
          ProviderRows.noteDeleted(draft, provider.name());
          return Described.of(provider.deleted(), draft, true);
        }));
  }

  private static CapacityProvider stored(Catalog catalog, String text) {
    String name = Realm.name(Realm.Kind.CAPACITY_PROVIDER, text);
    if (CapacityProvider.BUILT_IN.contains(name)) {
      throw EcsException.invalid(
          "The capacity provider %s is built in and cannot be changed.", name);
    }
    return catalog
        .capacityProvider(name)
        .orElseThrow(() -> EcsException.client("The capacity provider does not exist: %s.", name));
  }

  record Describe(
      @Nullable List<String> capacityProviders,
      @Nullable String cluster,
      @Nullable List<String> include,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {}

  record Several(
      List<Described> capacityProviders, List<Failure> failures, @Nullable String nextToken) {}

  /** Describes the named providers, or all; with a cluster, only those that it has. */
  Several describe(Describe asked, ApiRequest request) {
    boolean withTags = ApiRequest.include(asked.include(), "TAGS").contains("TAGS");
    Catalog catalog = site.read(request);
    SortedMap<String, CapacityProvider> all = new TreeMap<>();
    CapacityProvider.BUILT_IN.forEach(
        name -> all.put(name, CapacityProvider.of(site.realm(), name, null)));
    catalog.capacityProviders().forEach(each -> all.put(each.name(), each));
    if (asked.cluster() != null) {
      request.rights().require(ClusterRight.READ_CLUSTER, Cluster.nameIn(asked.cluster()));
      all.keySet()
          .retainAll(catalog.settings(catalog.activeCluster(asked.cluster())).capacityProviders());
    }
    List<String> wanted =
        ApiRequest.orEmpty(asked.capacityProviders()).isEmpty()
            ? List.copyOf(all.keySet())
            : ApiRequest.given(asked.capacityProviders(), "capacityProviders", DESCRIBED_MAX);
    Found<CapacityProvider> found =
        Found.of(
            site.realm(),
            Realm.Kind.CAPACITY_PROVIDER,
            wanted,
            name -> Optional.ofNullable(all.get(name)));
    Page<CapacityProvider> page =
        Page.of(
            found.items().stream().sorted(Comparator.comparing(CapacityProvider::name)),
            CapacityProvider::name,
            false,
            asked);
    return new Several(
        page.items().stream().map(each -> Described.of(each, catalog, withTags)).toList(),
        found.failures(),
        page.nextToken());
  }
}
