package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.client.Change;
import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Bindings in Ordinal. A decision is one transaction, whose groups commit or are refused alone. */
abstract class OrdinalPlacements implements PlacementStore {
  protected final OrdinalClient client;
  private final String prefix;
  private boolean isLoaded;
  private Runnable catchUp = () -> {};

  /** This closes {@code client}. The bindings are under {@code prefix}. */
  OrdinalPlacements(OrdinalClient client, String prefix) {
    this.client = client;
    this.prefix = prefix;
  }

  /** A group, and the bindings that each of its alternatives makes. */
  record Part(Group group, IntFunction<List<Binding>> placed) {}

  final Key key(Binding binding) {
    return Key.of(binding.key(prefix));
  }

  @Override
  public final List<Binding> list() {
    return client
        .snapshot()
        .scan(KeyRange.prefix(prefix))
        .map(row -> Binding.parse(prefix, row.key().text()))
        .toList();
  }

  @Override
  public final void follow(Listener listener) {
    Mirror mirror = client.mirrorKeys(List.of(Key.of(prefix)));
    mirror.preferLeader();
    mirror.awaitLoaded().orTimeout(2, TimeUnit.MINUTES).join();
    mirror.listen(event -> deliver(event, listener));
    mirror.listenForRefusals(listener::failed);
    catchUp = () -> listener.committed(awaitCurrent(mirror).value(), List.of(), List.of());
    catchUp.run();
  }

  @Override
  public final void catchUp() {
    catchUp.run();
  }

  private static OrderId awaitCurrent(Mirror mirror) {
    return mirror.awaitCurrent().orTimeout(2, TimeUnit.MINUTES).join().order();
  }

  private void deliver(MirrorEvent event, Listener listener) {
    List<Binding> ended = new ArrayList<>();
    List<Binding> placed = new ArrayList<>();
    if (event instanceof MirrorEvent.Changed record) {
      for (Change change : record.changes()) {
        (change.isDeletion() ? ended : placed).add(Binding.parse(prefix, change.key().text()));
      }
    } else if (isLoaded) {
      listener.failed(new SystemFailure("the mirror has missed commits"));
    }
    isLoaded = true;
    listener.committed(event.view().order().value(), ended, placed);
    listener.delivered();
  }

  /** Commits {@code parts} after the ends, which {@code transaction} has as its first group. */
  final CompletableFuture<Answer> send(Transaction.Builder transaction, List<Part> parts) {
    parts.forEach(part -> transaction.group(part.group));
    return client
        .commitAsync(transaction.policy(Policy.incremental()).build())
        .thenApply(outcome ->
            outcome instanceof Outcome.Refused refused
                ? new Answer(List.of(), refused.beatenAt().value())
                : answer(outcome.orThrow(), parts));
  }

  private static Answer answer(Outcome.Committed committed, List<Part> parts) {
    int first = committed.groups().size() - parts.size();
    List<Binding> placed = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      if (committed.groups().get(first + i) instanceof GroupOutcome.Accepted(int alternative)) {
        placed.addAll(parts.get(i).placed.apply(alternative));
      }
    }
    return new Answer(placed, committed.order().value());
  }

  @Override
  public final void close() {
    client.close();
  }
}
