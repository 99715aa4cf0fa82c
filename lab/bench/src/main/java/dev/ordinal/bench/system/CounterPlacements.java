package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/**
 * Placements by counters and alternatives: the store takes the first node that still has capacity.
 */
final class CounterPlacements extends OrdinalPlacements {
  /** Each repeats the row, so more would cost more than they gain. */
  private static final int ALTERNATIVES = 3;

  private final ClusterTrace trace;
  private final List<Counters> nodes;

  private record Counters(Key cpu, Key memory, Key gpu) {
    static Counters of(int node) {
      String prefix = "free/" + node;
      return new Counters(
          Key.of(prefix + "/cpu"), Key.of(prefix + "/mem"), Key.of(prefix + "/gpu"));
    }

    /** Passes each counter with its part of {@code amounts}, unless that is 0. */
    void forEach(Resources amounts, ObjLongConsumer<Key> action) {
      if (amounts.gpuMilli() > 0) {
        action.accept(gpu, amounts.gpuMilli());
      }
      if (amounts.cpuMilli() > 0) {
        action.accept(cpu, amounts.cpuMilli());
      }
      if (amounts.memoryMib() > 0) {
        action.accept(memory, amounts.memoryMib());
      }
    }
  }

  CounterPlacements(OrdinalClient client, ClusterTrace trace) {
    super(client, "task/");
    this.trace = trace;
    this.nodes = IntStream.range(0, trace.nodes().size()).mapToObj(Counters::of).toList();
  }

  @Override
  public void createNodes() {
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (int node = 0; node < nodes.size(); node++) {
      Transaction.Builder transaction = Transaction.blind();
      nodes
          .get(node)
          .forEach(
              trace.nodes().get(node),
              (key, all) -> transaction.createCounter(key, new Counter(all, 0, all)));
      outcomes.add(client.commitAsync(transaction.build()));
    }
    // A node that exists is refused.
    outcomes.stream()
        .map(CompletableFuture::join)
        .filter(outcome -> !(outcome instanceof Outcome.Refused))
        .forEach(Outcome::orThrow);
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    Transaction.Builder transaction = Transaction.blind();
    for (Binding end : decision.ends()) {
      transaction.delete(key(end));
      nodes.get(end.node()).forEach(trace.need(end.task()), transaction::add);
    }
    return send(transaction, decision.choices().stream().map(this::part).toList());
  }

  private Part part(Decision.Choice choice) {
    Group.Builder group = Group.builder();
    for (int i = 0; i < Math.min(ALTERNATIVES, choice.nodes().size()); i++) {
      Binding binding = choice.binding(i);
      List<Operation> operations = new ArrayList<>();
      nodes
          .get(binding.node())
          .forEach(
              trace.need(choice.task()),
              (key, amount) -> operations.add(Operation.add(key, -amount)));
      operations.add(Operation.put(key(binding), choice.row()));
      group.alternative(new Alternative(List.of(), operations));
    }
    return new Part(group.build(), alternative -> List.of(choice.binding(alternative)));
  }
}
