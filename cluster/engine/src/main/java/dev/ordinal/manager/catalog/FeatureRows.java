package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.Pool;
import dev.ordinal.manager.network.ServiceConnect;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the features of clusters and deployments, and what machines report of them. */
@Internal
public final class FeatureRows {
  public static final Shelf<ClusterFeatures> CLUSTERS =
      new Shelf<>("features", ClusterFeatures.class);

  /** By cluster and instance. */
  public static final Shelf<MachineReport> REPORTS =
      new Shelf<>("machine-reports", MachineReport.class);

  /** By cluster and service. */
  public static final Shelf<OfService> DEPLOYMENTS =
      new Shelf<>("deployment-features", OfService.class);

  /** Has one row if new clusters get a network. */
  private static final Shelf<Defaults> DEFAULTS = new Shelf<>("defaults", Defaults.class);

  private static final String NETWORK = "network";

  private FeatureRows() {}

  /** The features of a service's deployments, by their IDs. */
  public record OfService(SortedMap<String, DeploymentFeatures> deployments) {}

  /** The addresses that the range of a new network avoids. */
  record Defaults(List<Cidr> avoided) {}

  /** Throws if the row is unreadable, because a guess would take a network or a volume away. */
  public static ClusterFeatures of(Catalog seen, String cluster) {
    return CLUSTERS.strictly(seen, cluster).orElse(ClusterFeatures.NONE);
  }

  public static Optional<ClusterNetwork> network(Catalog seen, String cluster) {
    return seen.on(CLUSTERS, cluster).map(ClusterFeatures::network);
  }

  /** Returns a task's address in the network, or else that of its machine. */
  public static Optional<String> addressOf(Catalog seen, Task task) {
    return !task.isPlaced()
        ? Optional.empty()
        : network(seen, task.clusterName())
            .flatMap(network -> network.addressOf(task))
            .or(() ->
                seen.instance(task.clusterName(), task.instanceId())
                    .flatMap(ContainerInstance::address));
  }

  /** Gives a network to all clusters that will be created, unless the store has a cluster. */
  public static void networkNewStore(OrdinalClient client) {
    List<Cidr> avoided = ownAddresses();
    boolean _ =
        new DirectStore(client)
            .change(draft -> {
              if (!draft.hasClusters()) {
                draft.put(DEFAULTS, NETWORK, new Defaults(avoided));
              }
              return true;
            });
  }

  /**
   * The tunnel and the bridge of an earlier cluster do not count, because an agent replaces them.
   */
  private static List<Cidr> ownAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .filter(device -> !device.getName().startsWith("ordinal-"))
          .flatMap(NetworkInterface::inetAddresses)
          .flatMap(each -> Cidr.parse(each.getHostAddress()).stream())
          .toList();
    } catch (SocketException none) {
      return List.of();
    }
  }

  /** Writes the features of a new cluster. */
  public static void create(Draft draft, String cluster) {
    ClusterNetwork network =
        draft
            .on(DEFAULTS, NETWORK)
            .flatMap(_ -> ClusterNetwork.freeRange(takenRanges(draft, cluster)))
            .map(ClusterNetwork::in)
            .orElse(null);
    draft.put(CLUSTERS, cluster, new ClusterFeatures(true, network, new TreeMap<>()));
  }

  /** Returns the ranges of the other clusters, and the addresses of the first server. */
  public static List<Cidr> takenRanges(Catalog seen, String cluster) {
    return Stream.concat(
            seen.clusters().stream()
                .filter(Cluster::isActive)
                .map(Cluster::clusterName)
                .filter(other -> !other.equals(cluster))
                .flatMap(other -> network(seen, other).stream())
                .map(ClusterNetwork::range),
            seen.on(DEFAULTS, NETWORK).stream().flatMap(defaults -> defaults.avoided().stream()))
        .toList();
  }

  /** Returns the report of an instance. One from before a downgrade of its agent does not count. */
  public static MachineReport report(Catalog seen, String cluster, String instance) {
    return seen.registered(cluster, instance)
        .filter(each -> each.has(Capabilities.DIRECTORY))
        .flatMap(_ -> seen.on(REPORTS.in(cluster), instance))
        .orElse(MachineReport.NONE);
  }

  public static DeploymentFeatures of(Catalog seen, Service service, @Nullable String deployment) {
    return deployments(seen, service)
        .getOrDefault(String.valueOf(deployment), DeploymentFeatures.NONE);
  }

  /** Returns the part in Service Connect of each present deployment that has one. */
  public static Stream<ServiceConnect> connects(Catalog seen, Service service) {
    return service.deployments().stream()
        .flatMap(each -> Stream.ofNullable(of(seen, service, each.id()).connect()));
  }

  private static SortedMap<String, DeploymentFeatures> deployments(Catalog seen, Service service) {
    return DEPLOYMENTS
        .in(service.clusterName())
        .strictly(seen, service.serviceName())
        .map(OfService::deployments)
        .orElseGet(TreeMap::new);
  }

  /** Makes the transaction conflict with any other that gives features to a deployment. */
  public static void guardDeployments(Draft draft, String cluster) {
    List<String> _ = DEPLOYMENTS.in(cluster).names(draft, "").toList();
  }

  /** Writes the features of a deployment, and drops those that have left the service's history. */
  public static void put(
      Draft draft, ManagedService managed, String deployment, DeploymentFeatures features) {
    Service service = managed.service();
    if (!of(draft, service, deployment).equals(features)) {
      SortedMap<String, DeploymentFeatures> all = new TreeMap<>(deployments(draft, service));
      all.put(deployment, features);
      all.keySet().removeIf(id -> managed.details().deployment(id).isEmpty());
      draft.put(DEPLOYMENTS.in(service.clusterName()), service.serviceName(), new OfService(all));
    }
  }

  /** Deletes the rows of instances and services that are gone. */
  public static void sweep(ClusterStore store) {
    for (Cluster each : store.latest().clusters()) {
      String cluster = each.clusterName();
      for (Shelf<?> shelf : List.of(REPORTS, PoolRow.ADDRESSES)) {
        sweep(store, shelf.in(cluster), id -> Keys.INSTANCES.key(cluster, id));
      }
      for (Shelf<?> shelf : List.of(DEPLOYMENTS, CommonNames.SHELF)) {
        sweep(store, shelf.in(cluster), name -> Keys.SERVICES.key(cluster, name));
      }
      sweepPorts(store, cluster);
    }
    VolumeHomes.sweep(store);
  }

  private static void sweep(ClusterStore store, Shelf<?> shelf, Function<String, Key> owner) {
    for (String name : shelf.names(store.latest(), "").toList()) {
      Predicate<Catalog> isOrphan = seen -> seen.view().get(owner.apply(name)).isEmpty();
      boolean _ =
          isOrphan.test(store.latest())
              && store.changeIf(isOrphan, draft -> draft.delete(shelf, name));
    }
  }

  private static void sweepPorts(ClusterStore store, String cluster) {
    Catalog seen = store.latest();
    Shelf<Pool> shelf = PoolRow.PORTS.in(cluster);
    SortedSet<String> unused = new TreeSet<>(shelf.names(seen, "").toList());
    if (!unused.isEmpty()) {
      seen.instanceStates(cluster)
          .forEach(each -> unused.remove(PoolRow.ports(cluster, each.instance()).name()));
    }
    for (String name : unused) {
      boolean _ =
          store.changeIf(
              now -> shelf.version(now, name) == shelf.version(seen, name),
              draft -> draft.delete(shelf, name));
    }
  }
}
