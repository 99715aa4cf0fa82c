package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Placements by resource pools. A node is a pool, and a task allocates from the first of its nodes
 * that has the capacity. The scheduler's cache is a mirror of the pools.
 */
final class PoolPlacements implements PlacementStore {
  private static final String POOLS = "pool/";
  private static final String TASKS = "pooled/";
  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final String GPU = "gpu";

  private final OrdinalClient client;
  private final ClusterTrace trace;
  private final List<Key> pools;
  private final Map<Key, Integer> nodes = new HashMap<>();
  private final Map<Resources, Amounts> needs = new HashMap<>();
  private final Mirror mirror;

  /**
   * In the order of their keys, the node of each pool, and its row when the scheduler last looked.
   */
  private final int[] nodesByKey;

  private final @Nullable Row[] seen;
  private @Nullable Listener listener;

  /** This closes {@code client}. */
  PoolPlacements(OrdinalClient client, ClusterTrace trace) {
    this.client = client;
    this.trace = trace;
    this.pools =
        IntStream.range(0, trace.nodes().size()).mapToObj(node -> Key.of(POOLS + node)).toList();
    pools.forEach(pool -> nodes.put(pool, nodes.size()));
    this.nodesByKey = pools.stream().sorted().mapToInt(nodes::get).toArray();
    this.seen = new Row[pools.size()];
    this.mirror = client.mirror(List.of(Key.of(POOLS)));
    mirror.preferLeader();
  }

  private static Amounts amounts(Resources resources) {
    return Amounts.of(
        Map.of(
            CPU, resources.cpuMilli(), MEMORY, resources.memoryMib(), GPU, resources.gpuMilli()));
  }

  private static Resources resources(Amounts amounts) {
    return new Resources(amounts.get(CPU), amounts.get(MEMORY), amounts.get(GPU));
  }

  private int node(Key pool) {
    return Objects.requireNonNull(nodes.get(pool));
  }

  @Override
  public void createNodes() {
    for (int from = 0; from < pools.size(); from += Transaction.OPERATIONS_MAX) {
      Transaction.Builder transaction = Transaction.blind();
      for (int node = from;
          node < Math.min(pools.size(), from + Transaction.OPERATIONS_MAX);
          node++) {
        transaction.createPool(pools.get(node), amounts(trace.nodes().get(node)));
      }
      Outcome outcome = client.commit(transaction.build());
      // Nodes that exist are refused.
      if (!(outcome instanceof Outcome.Refused)) {
        var _ = outcome.orThrow();
      }
    }
  }

  /** Also checks that the use of each pool is what its tasks need. */
  @Override
  public List<Binding> list() {
    Snapshot snapshot = client.snapshot();
    List<Binding> bindings =
        snapshot
            .scan(KeyRange.prefix(TASKS))
            .map(row ->
                new Binding(
                    node(row.allocations().getFirst().pool()),
                    Long.parseLong(row.key().text().substring(TASKS.length()))))
            .toList();
    Resources[] free = trace.nodes().toArray(Resources[]::new);
    bindings.forEach(each -> free[each.node()] = free[each.node()].minus(trace.need(each.task())));
    for (Row row : snapshot.scan(KeyRange.prefix(POOLS)).toList()) {
      if (!resources(row.pool().free()).equals(free[node(row.key())])) {
        throw new SystemFailure(
            "%s is %s, but its tasks leave %s"
                .formatted(row.key(), row.pool(), free[node(row.key())]));
      }
    }
    return bindings;
  }

  @Override
  public void follow(Listener scheduler) {
    listener = scheduler;

    mirror.awaitCurrent().orTimeout(2, TimeUnit.MINUTES).join();
  }

  @SuppressWarnings("ReferenceEquality") // Views share the rows that have not changed.
  private void refresh(Mirror.View view) {
    Object[] rows = view.scan(KeyRange.all()).toArray();
    Listener scheduler = Objects.requireNonNull(listener);
    for (int i = 0; i < rows.length; i++) {
      if (rows[i] != seen[i] && rows[i] instanceof Row row) {
        seen[i] = row;
        scheduler.measured(nodesByKey[i], resources(row.pool().free()));
      }
    }
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    Transaction.Builder transaction = Transaction.blind().policy(Policy.incremental());
    decision.ends().forEach(end -> transaction.delete(Key.of(TASKS + end.task())));
    Map<Key, Long> tasks = new HashMap<>();
    for (Decision.Choice choice : decision.choices()) {
      Key task = Key.of(TASKS + choice.task());
      Amounts need = needs.computeIfAbsent(trace.need(choice.task()), PoolPlacements::amounts);
      Demand demand = Demand.of(need, choice.nodes().stream().map(pools::get).toList());
      transaction.group(Group.builder().allocate(task, choice.row(), demand).build());
      tasks.put(task, choice.task());
    }
    return client.commitAsync(transaction.build()).thenCompose(outcome -> answer(outcome, tasks));
  }

  private CompletableFuture<Answer> answer(Outcome outcome, Map<Key, Long> tasks) {
    List<Binding> placed = new ArrayList<>();
    OrderId order;
    if (outcome instanceof Outcome.Refused refused) {
      order = refused.currentOrder();
    } else {
      Outcome.Committed committed = outcome.orThrow();
      committed
          .placements()
          .forEach((task, chosen) ->
              placed.add(
                  new Binding(node(chosen.getFirst()), Objects.requireNonNull(tasks.get(task)))));
      order = committed.order();
    }
    return mirror
        .awaitOrder(order)
        .thenApply(view -> {
          refresh(view);
          return new Answer(placed, 0);
        });
  }

  @Override
  public void close() {
    client.close();
  }
}
