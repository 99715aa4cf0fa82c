package dev.ordinal.experiment.stored;

import com.google.common.collect.Lists;
import dev.ordinal.client.Counter;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.experiment.plan.ClusterView;
import java.util.ArrayList;
import java.util.List;

/** Writes the nodes of a cluster and their counters into a store that has none of them. */
public final class ClusterRegistration {
  /** Keeps a transaction within its operations: a node has at most 3 + 32. */
  private static final int NODES_IN_TRANSACTION = 100;

  private ClusterRegistration() {}

  /**
   * Registers every node, some in each transaction.
   *
   * @return the order ID of the last transaction
   * @throws dev.ordinal.client.NotCommittedException if one is refused, for example because the
   *     store already has such a node; those before it stay
   */
  public static OrderId register(OrdinalClient client, NodePool cluster) {
    OrderId last = OrderId.NONE;
    for (Transaction transaction : transactions(cluster)) {
      Outcome.Committed committed = client.commit(transaction).orThrow();
      last = last.max(committed.order());
    }
    return last;
  }

  /** What {@link #register} commits, in this order. */
  public static List<Transaction> transactions(NodePool cluster) {
    ClusterView free = new ClusterView(cluster);
    List<Transaction> transactions = new ArrayList<>();
    for (List<Node> nodes : Lists.partition(cluster.nodes(), NODES_IN_TRANSACTION)) {
      Transaction.Builder builder = Transaction.blind();
      for (Node node : nodes) {
        builder.put(StoreLayout.node(node), StoreLayout.encode(node.shape()));
        for (NodeResource resource : StoreLayout.resources(node)) {
          long capacity = free.free(node, resource);
          builder.createCounter(
              StoreLayout.free(node, resource), new Counter(capacity, 0, capacity));
        }
      }
      transactions.add(builder.build());
    }
    return transactions;
  }
}
