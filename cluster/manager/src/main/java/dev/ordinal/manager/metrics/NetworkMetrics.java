package dev.ordinal.manager.metrics;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.inspect.MachineFindings;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Pool;
import java.util.Locale;
import java.util.stream.Stream;

/** The metrics of a cluster's network and file systems. */
final class NetworkMetrics {
  private NetworkMetrics() {}

  static void write(Catalog seen, String cluster, MetricPage page) {
    ClusterFeatures features = seen.on(FeatureRows.CLUSTERS, cluster).orElse(ClusterFeatures.NONE);
    if (!features.concernsMachines()) {
      return;
    }
    MachineFindings findings = new MachineFindings(seen, cluster);
    ClusterNetwork network = features.network();
    if (network != null) {
      pool("subnets", Stream.of(PoolRow.subnets(cluster, network)), seen, page);
      pool("aliases", Stream.of(PoolRow.aliases(cluster)), seen, page);
      pool("resolvers", Stream.of(PoolRow.resolvers(cluster)), seen, page);
      pool(
          "addresses",
          findings.machines().stream().map(each -> PoolRow.addresses(cluster, each.id())),
          seen,
          page);
    }
    for (InstanceState machine : findings.machines()) {
      MetricPage own = page.with("container_instance", machine.id());
      findings
          .networkProblem(machine)
          .ifPresent(_ ->
              own.gauge(
                  "instance_without_network", 1, "The instance lacks the cluster's network."));
      for (MachineFindings.BrokenPath path : findings.brokenPaths(machine)) {
        own.with("peer", path.to())
            .with("cause", path.fault().name().toLowerCase(Locale.ROOT))
            .gauge("instance_broken_path", 1, "Probes from the instance to a connected peer fail.");
      }
      long missing =
          features.fileSystems().values().stream()
              .filter(source -> findings.mountProblem(machine, source).isPresent())
              .count();
      if (missing > 0) {
        own.gauge(
            "instance_missing_file_systems",
            missing,
            "File systems that the instance cannot provide.");
      }
    }
  }

  private static void pool(String name, Stream<PoolRow> rows, Catalog seen, MetricPage page) {
    rows.mapToInt(row ->
            row.terms().size() - seen.on(row.shelf(), row.name()).orElse(Pool.EMPTY).held().size())
        .min()
        .ifPresent(free ->
            page.with("pool", name)
                .gauge(
                    "cluster_network_free",
                    free,
                    "Free subnets, aliases, resolvers, or addresses of the fullest instance."));
  }
}
