package dev.ordinal.demo.scheduler;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * One scheduler's view of nodes that are resource pools. A task is a row that allocates from its
 * node, so the store cannot overbook a node, and deleting the row frees the capacity.
 */
public final class NodePools implements AutoCloseable {
  /** A node's key is this prefix and its number, from 0. */
  public static final String PREFIX = "pool/";

  /** A scheduler looks at the pools only after its outcomes, which end the delay. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final int POOLS_IN_TRANSACTION = 2_048;

  private final List<Key> keys;
  private final PoolWatch watch;
  private final ObjIntConsumer<Pool> copy;
  private PoolWatch.View seen;

  /**
   * Begins to watch the pools.
   *
   * @param copy receives each pool that has changed, with its node. It must not block
   */
  public NodePools(OrdinalClient client, int nodes, ObjIntConsumer<Pool> copy) {
    this.keys = IntStream.range(0, nodes).mapToObj(NodePools::key).toList();
    this.watch = client.watchPools(List.of(Key.of(PREFIX)), DELAY);
    this.copy = copy;
    this.seen = watch.peek();
  }

  /** Creates a pool for each capacity, and returns false if pools exist already. */
  public static boolean create(OrdinalClient client, List<Amounts> capacities) {
    boolean areNew = true;
    for (int from = 0; from < capacities.size(); from += POOLS_IN_TRANSACTION) {
      Transaction.Builder transaction = Transaction.blind();
      IntStream.range(from, Math.min(capacities.size(), from + POOLS_IN_TRANSACTION))
          .forEach(node -> transaction.createPool(key(node), capacities.get(node)));
      Outcome outcome = client.commit(transaction.build());
      if (outcome instanceof Outcome.Refused) {
        areNew = false;
      } else {
        var _ = outcome.orThrow();
      }
    }
    return areNew;
  }

  public static Key key(int node) {
    return Key.of(PREFIX + node);
  }

  public static int node(Key pool) {
    String key = pool.text();
    return Integer.parseInt(key, PREFIX.length(), key.length(), 10);
  }

  /** Asks for {@code amounts} from the first of {@code nodes} that has them. */
  public Demand demand(Amounts amounts, List<Integer> nodes) {
    Key[] candidates = new Key[nodes.size()];
    Arrays.setAll(candidates, i -> keys.get(nodes.get(i)));
    return Demand.of(amounts, candidates);
  }

  /**
   * Writes the row of a task, with the first of {@code demands} that can be met. It reads nothing,
   * so it is refused only for lack of capacity.
   */
  public static Group.Builder placement(Key task, Value row, List<Demand> demands) {
    Group.Builder group = Group.builder();
    for (Demand demand : demands) {
      group.alternative(Alternative.of(Operation.allocate(task, row, demand)));
    }
    return group;
  }

  /** Completes when the copy has all pools as they are now. */
  public CompletableFuture<?> load() {
    return watch
        .awaitCurrent()
        .thenAccept(view -> {
          view.pools().forEach((key, pool) -> copy.accept(pool, node(key)));
          seen = view;
        });
  }

  /** Completes when the copy has what committed through {@code order}. One call at a time. */
  public CompletableFuture<?> catchUp(OrderId order) {
    return watch
        .awaitOrder(order)
        .thenAccept(view -> {
          for (PoolWatch.Change change : view.changesSince(seen)) {
            copy.accept(Objects.requireNonNull(change.after()), node(change.key()));
          }
          seen = view;
        });
  }

  /** The view that the copy shows. */
  public PoolWatch.View seen() {
    return seen;
  }

  @Override
  public void close() {
    watch.close();
  }
}
