package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Pool;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The row of a {@link Pool}. Any manager may change it. */
@Internal
public record PoolRow(Shelf<Pool> shelf, String name, Pool.Terms terms) {
  /** The pools of subnets, resolvers and aliases, by cluster. */
  public static final Shelf<Pool> OF_CLUSTERS = new Shelf<>("network-pools", Pool.class);

  static final Shelf<Pool> ADDRESSES = new Shelf<>("task-addresses", Pool.class);
  static final Shelf<Pool> PORTS = new Shelf<>("gang-ports", Pool.class);

  /** These are below the ports that Linux gives to connections, and above the customary 29500. */
  private static final Pool.Terms GANG_PORTS = new Pool.Terms(29_600, 30_000, Duration.ZERO);

  /** Its holders are instances. */
  public static PoolRow subnets(String cluster, ClusterNetwork network) {
    return new PoolRow(OF_CLUSTERS.in(cluster), "subnets", network.subnets());
  }

  /** Its holders are the IDs of scopes: namespaces, teams, and teams in namespaces. */
  public static PoolRow resolvers(String cluster) {
    return new PoolRow(OF_CLUSTERS.in(cluster), "resolvers", ClusterNetwork.RESOLVERS);
  }

  /** Its holders are the IDs of aliases. */
  public static PoolRow aliases(String cluster) {
    return new PoolRow(OF_CLUSTERS.in(cluster), "aliases", ClusterNetwork.ALIASES);
  }

  /** Its holders are the tasks of an instance. */
  public static PoolRow addresses(String cluster, String instance) {
    return new PoolRow(ADDRESSES.in(cluster), instance, ClusterNetwork.TASKS);
  }

  /** Its holders are tasks with rank 0 in a gang. Instances with one address share it. */
  public static PoolRow ports(String cluster, ContainerInstance instance) {
    String machine =
        instance
            .address()
            .filter(address -> !address.contains("/"))
            .orElse(Realm.name(Realm.Kind.CONTAINER_INSTANCE, instance.containerInstanceArn()));
    return new PoolRow(PORTS.in(cluster), machine, GANG_PORTS);
  }

  /** Deletes the pools of a network that ends, or gets another range. */
  public static void deleteAll(Draft draft, String cluster) {
    draft.deleteAll(OF_CLUSTERS.in(cluster));
    draft.deleteAll(ADDRESSES.in(cluster));
  }

  public Pool read(Catalog seen) {
    return shelf.strictly(seen, name).orElse(Pool.EMPTY);
  }

  /**
   * Gives numbers to just these holders, unless the pool or the cluster's features have changed
   * since {@code seen}. So a manager that lags cannot free the number of a holder that it does not
   * know yet.
   *
   * @param holders as they are in {@code seen}
   * @return false if nothing was stored because of such a change
   */
  public boolean assign(ClusterStore store, Catalog seen, Collection<String> holders) {
    Pool next = read(seen).heldBy(holders, terms, seen.documents().now());
    return next.equals(read(seen))
        || store.changeIf(
            now -> versions(now).equals(versions(seen)), draft -> draft.put(shelf, name, next));
  }

  private List<Long> versions(Catalog seen) {
    return List.of(
        shelf.version(seen, name), FeatureRows.CLUSTERS.version(seen, shelf.folders().getFirst()));
  }
}
