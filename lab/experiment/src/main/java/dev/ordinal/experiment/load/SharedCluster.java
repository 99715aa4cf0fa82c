package dev.ordinal.experiment.load;

import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.experiment.stored.ClusterRegistration;
import dev.ordinal.experiment.stored.StoreLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The state that all schedulers of one process share: one mirror of the nodes' rows, and an index
 * of their counters. Each scheduler adds only a few numbers per node.
 */
public final class SharedCluster implements AutoCloseable {
  private final NodePool cluster;
  private final Mirror mirror;
  private final List<Free> counters = new ArrayList<>();
  private final Map<Key, Free> countersByKey = new HashMap<>();

  /**
   * The counter of what is free of a resource.
   *
   * @param index among all counters of the cluster, from 0
   */
  record Free(int index, Key key, Node node, NodeResource resource) {}

  private SharedCluster(NodePool cluster, Mirror mirror) {
    this.cluster = cluster;
    this.mirror = mirror;
    for (Node node : cluster.nodes()) {
      for (NodeResource resource : StoreLayout.resources(node)) {
        Key key = StoreLayout.free(node, resource);
        Free counter = new Free(counters.size(), key, node, resource);
        counters.add(counter);
        countersByKey.put(key, counter);
      }
    }
  }

  /**
   * Waits until the mirror shows the registered nodes.
   *
   * @param cluster the nodes as they were registered, see {@link ClusterRegistration}
   * @param registeredAt when that was
   * @throws IllegalStateException if the client is closed before
   */
  public static SharedCluster open(OrdinalClient client, NodePool cluster, OrderId registeredAt)
      throws InterruptedException {
    Mirror mirror = client.mirror(List.of(StoreLayout.NODES));
    try {
      mirror.awaitOrder(registeredAt).get();
      return new SharedCluster(cluster, mirror);
    } catch (ExecutionException e) {
      mirror.close();
      throw new IllegalStateException(
          "the mirror ended before order ID " + registeredAt, e.getCause());
    } catch (InterruptedException e) {
      mirror.close();
      throw e;
    }
  }

  NodePool cluster() {
    return cluster;
  }

  Mirror mirror() {
    return mirror;
  }

  List<Free> counters() {
    return counters;
  }

  /** Null if the key is not a counter of this cluster. */
  @Nullable Free counter(Key key) {
    return countersByKey.get(key);
  }

  /** Ends the mirror, and with it every scheduler that still uses it. */
  @Override
  public void close() {
    mirror.close();
  }
}
