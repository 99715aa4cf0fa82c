package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Decision;
import dev.ordinal.client.Group;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Placements by plain read sets: each reads and writes an empty row of its node. */
final class ReadSetPlacements extends OrdinalPlacements {
  private static final Value EMPTY = Value.of("");

  private final HistoryId history;

  ReadSetPlacements(OrdinalClient client) {
    super(client, "plain/task/");
    this.history = client.snapshot().history();
  }

  @Override
  public void createNodes() {
    // The first placement on a node creates its row.
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    Transaction.Builder transaction = Transaction.reading(history, OrderId.of(decision.position()));
    decision.ends().forEach(end -> transaction.operation(Operation.delete(key(end)).asBlind()));
    return send(transaction, decision.byNode().stream().map(this::part).toList());
  }

  private Part part(List<Decision.Choice> choices) {
    Key node = Key.of("plain/node/" + choices.getFirst().nodes().getFirst());
    Group.Builder group = Group.builder().read(node).put(node, EMPTY);
    choices.forEach(
        choice -> group.operation(Operation.put(key(choice.binding(0)), choice.row()).asBlind()));
    return new Part(group.build(), _ -> choices.stream().map(choice -> choice.binding(0)).toList());
  }
}
