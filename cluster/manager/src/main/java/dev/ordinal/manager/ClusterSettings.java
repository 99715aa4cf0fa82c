package dev.ordinal.manager;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a cluster, as {@code --json} prints them.
 *
 * @param history null if the caller may not read all clusters, which share it
 */
record ClusterSettings(
    String cluster,
    Preemption preemption,
    SortedMap<String, Quota> quotas,
    SortedMap<String, DefaultSize> defaultSizes,
    SortedMap<String, Sandbox> sandboxes,
    SortedSet<String> paused,
    ClusterLimits limits,
    Network network,
    SortedMap<String, FileSource> fileSystems,
    Queue queue,
    @Nullable History history) {
  record Preemption(boolean on, long minRunSeconds) {
    static Preemption of(SharingPolicy policy) {
      return new Preemption(policy.preemption(), policy.minRunSeconds());
    }
  }

  /** A network that has never been on has no other settings. */
  record Network(
      boolean on,
      @Nullable Cidr range,
      @Nullable Integer port,
      @Nullable Integer mtu,
      @Nullable String publish) {
    static final Network OFF = new Network(false, null, null, null, null);

    static Network of(ClusterNetwork network) {
      return new Network(
          network.isOpen(),
          network.range(),
          network.port(),
          network.mtu(),
          network.publishesAll() ? "all" : "balancers");
    }
  }

  record History(long limitBytes, long keepSeconds) {}

  static ClusterSettings of(Catalog seen, String cluster, boolean withHistory) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    return new ClusterSettings(
        cluster,
        Preemption.of(policy),
        policy.quotas(),
        Confinements.stored(seen, cluster),
        Sandboxes.all(seen, cluster),
        policy.paused(),
        LimitRows.of(seen, cluster),
        FeatureRows.network(seen, cluster).map(Network::of).orElse(Network.OFF),
        FeatureRows.of(seen, cluster).fileSystems(),
        Queue.of(seen, cluster),
        withHistory
            ? new History(ArchiveLimit.of(seen).bytes(), OutcomeRetention.of(seen).seconds())
            : null);
  }
}
