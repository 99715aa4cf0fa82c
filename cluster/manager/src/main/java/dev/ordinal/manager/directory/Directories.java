package dev.ordinal.manager.directory;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Host;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.Listed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The directories of one manager. A cluster has one once it has a network or a file system, or an
 * agent subscribes.
 */
public final class Directories implements AutoCloseable {
  private static final String GROUP = "service:";

  /** A change in a cluster's folder of these can change its pools or members. */
  private static final List<KeyRange> OF_CLUSTERS =
      List.of(
          FeatureRows.REPORTS.range(),
          FeatureRows.DEPLOYMENTS.range(),
          PoolRow.OF_CLUSTERS.range());

  /** They say whose names those of a service are. */
  private static final KeyRange TAGS_OF_SERVICES = Keys.TAGS.under(Realm.Kind.SERVICE.word());

  private final ClusterStore store;
  private final SortedMap<String, Running> running = new TreeMap<>();
  private boolean isClosed;

  private record Running(DirectoryFeed feed, Host.Worker worker) {}

  /**
   * The connection of an agent. Neither part may block.
   *
   * @param link sends it a message
   * @param retry runs when a task that has waited for the network may be ready
   */
  public record Subscriber(Consumer<String> link, Runnable retry) {}

  private Directories(ClusterStore store) {
    this.store = store;
  }

  /** Follows the store from now on. */
  public static Directories on(ClusterStore store) {
    Directories directories = new Directories(store);
    store.watch(directories::changed);
    return directories;
  }

  /** Sends the directory and its changes to an agent, until the result is run. */
  public Runnable subscribe(String cluster, Subscriber agent) {
    DirectoryFeed feed = feed(cluster);
    feed.subscribe(agent);
    return () -> feed.unsubscribe(agent);
  }

  private synchronized DirectoryFeed feed(String cluster) {
    Running known = running.get(cluster);
    if (known != null) {
      return known.feed();
    }
    DirectoryFeed feed = new DirectoryFeed(store, cluster);
    if (!isClosed) {
      running.put(
          cluster,
          new Running(
              feed,
              store.host().start("directory " + cluster, Thread.ofVirtual().factory(), feed::run)));
    }
    return feed;
  }

  private synchronized void changed(Touched touched) {
    if (touched.everything()
        || !touched.on(FeatureRows.CLUSTERS).isEmpty()
        || !touched.on(CloudMapRows.SHELF).isEmpty()) {
      review();
    }
    if (running.isEmpty()) {
      return;
    }
    touched.instances().forEach(each -> outdate(each.cluster(), Listed.OF_CLUSTER));
    touched.services().forEach(each -> outdate(each.cluster(), Listed.ofService(each.name())));
    for (Touched.Name group : touched.groups()) {
      // RunTask accepts any group, also one that no service can have.
      if (group.name().startsWith(GROUP)
          && !group.name().contains("/")
          && group.name().length() <= Keys.PART_LENGTH_MAX) {
        outdate(group.cluster(), Listed.ofService(group.name().substring(GROUP.length())));
      }
    }
    for (Key key : touched.others()) {
      if (OF_CLUSTERS.stream().anyMatch(range -> range.contains(key))) {
        outdate(Keys.parts(key).get(2), Listed.OF_CLUSTER);
      } else if (TAGS_OF_SERVICES.contains(key) && Keys.parts(key).size() > 4) {
        outdate(Keys.parts(key).get(3), Listed.ofService(Keys.last(key)));
      }
    }
  }

  private void review() {
    Catalog seen = store.latest();
    for (Cluster cluster : seen.clusters()) {
      String name = cluster.clusterName();
      if (!cluster.isActive()) {
        Optional.ofNullable(running.remove(name)).ifPresent(gone -> gone.worker().interrupt());
      } else if (running.containsKey(name)
          || seen.on(FeatureRows.CLUSTERS, name)
              .filter(ClusterFeatures::concernsMachines)
              .isPresent()) {
        feed(name).outdateAll();
      }
    }
  }

  private void outdate(String cluster, String prefix) {
    Optional.ofNullable(running.get(cluster)).ifPresent(each -> each.feed().outdate(prefix));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    running.values().forEach(each -> each.worker().interrupt());
    running.clear();
  }
}
