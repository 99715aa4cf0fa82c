package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.scheduler.NodePools;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Callers of Ordinal's placer. They share one client, as the threads of a program do. */
public final class PlacerCallers {
  private static final String IN_CALL = "in-call";

  /** Whether tasks end among the writes of the next calls, or in a commit before these. */
  static final Setting ENDS = new Setting("ends", List.of(IN_CALL, "before"), false);

  private static final Strategy PACK = Strategy.pack(PooledTasks.GPU);

  private final Supplier<OrdinalClient> clients;
  private final Shared<Connection> shared = new Shared<>(Connection::close);

  /** {@code clients} opens a client, which is closed with the last caller that uses it. */
  public PlacerCallers(Supplier<OrdinalClient> clients) {
    this.clients = clients;
  }

  /** A further caller. All that are open at a time must have the same trace. */
  public PlacementStore connect(ClusterTrace trace, Map<String, String> variant) {
    return new Calls(shared.acquire(() -> open(trace)), ENDS.valueIn(variant).equals(IN_CALL));
  }

  private Connection open(ClusterTrace trace) {
    OrdinalClient client = clients.get();
    return new Connection(
        client, client.placer(List.of(Key.of(NodePools.PREFIX))), new PooledTasks(client, trace));
  }

  private record Connection(OrdinalClient client, Placer placer, PooledTasks rows) {
    void close() {
      placer.close();
      client.close();
    }
  }

  /** Makes one call for each task of a decision. */
  private final class Calls implements PlacementStore {
    private final Connection connection;
    private final boolean endsInCall;

    Calls(Connection connection, boolean endsInCall) {
      this.connection = connection;
      this.endsInCall = endsInCall;
    }

    @Override
    public boolean choosesNodes() {
      return true;
    }

    @Override
    public void createNodes() {
      connection.rows.createNodes();
    }

    @Override
    public List<Binding> list() {
      return connection.rows.list();
    }

    @Override
    public CompletableFuture<Answer> commit(Decision decision) {
      return endsInCall
          ? place(decision.choices(), decision.ends())
          : end(decision.ends()).thenCompose(_ -> place(decision.choices(), List.of()));
    }

    private CompletableFuture<?> end(List<Binding> ends) {
      if (ends.isEmpty()) {
        return CompletableFuture.completedFuture(ends);
      }
      Transaction.Builder transaction = Transaction.blind();
      ends.forEach(end -> transaction.delete(PooledTasks.key(end.task())));
      return connection.client.commitAsync(transaction.build()).thenApply(Outcome::orThrow);
    }

    /** The ends are dealt out to the calls in turn. */
    private CompletableFuture<Answer> place(List<Decision.Choice> tasks, List<Binding> ends) {
      List<CompletableFuture<PlacementResult>> calls = new ArrayList<>(tasks.size());
      for (Decision.Choice task : tasks) {
        PlacementRequest request =
            PlacementRequest.of(
                    PooledTasks.key(task.task()), task.row(), connection.rows.need(task.task()))
                .strategy(PACK);
        for (int end = calls.size(); end < ends.size(); end += tasks.size()) {
          request = request.writing(Operation.delete(PooledTasks.key(ends.get(end).task())));
        }
        calls.add(connection.placer.place(request));
      }
      return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
          .thenCompose(_ -> answer(tasks, ends, calls));
    }

    /** A call that does not fit writes nothing, so its ends need a commit of their own. */
    private CompletableFuture<Answer> answer(
        List<Decision.Choice> tasks,
        List<Binding> ends,
        List<CompletableFuture<PlacementResult>> calls) {
      List<Binding> placed = new ArrayList<>(tasks.size());
      List<Binding> left = new ArrayList<>();
      for (int i = 0; i < tasks.size(); i++) {
        PlacementResult result = calls.get(i).join();
        if (result.isPlaced()) {
          int node = NodePools.node(result.machine().orElseThrow());
          placed.add(new Binding(node, tasks.get(i).task()));
        } else if (result.isFull() || result.neverFits()) {
          for (int end = i; end < ends.size(); end += tasks.size()) {
            left.add(ends.get(end));
          }
        } else {
          throw new SystemFailure("the placer has answered " + result.status());
        }
      }
      return end(left).thenApply(_ -> new Answer(placed, 0));
    }

    @Override
    public void close() {
      shared.release();
    }
  }
}
