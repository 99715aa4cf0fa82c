package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.PlacerHistory;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.placer.queue.Client;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Knows the order of the calls that wait for the gate, and records whose turn it was. */
final class PlacerTurns {
  /** {@code turn}: the first that its client was told. */
  private record Waiter(Client.Name client, long id, SeenRequest request, long turn) {}

  private final Recorder recorder;
  private final Map<String, Waiter> byTask = new LinkedHashMap<>();

  PlacerTurns(Recorder recorder) {
    this.recorder = recorder;
  }

  void queued(Client.Name client, Client.Turn turn, SeenRequest request) {
    Waiter waiter = new Waiter(client, turn.id(), request, turn.turn());
    if (byTask.putIfAbsent(request.tasks().getFirst(), waiter) != null) {
      recorder.saw(RareEvent.QUEUED_AGAIN);
    }
  }

  void ended(SeenRequest request) {
    byTask.remove(request.tasks().getFirst());
  }

  /**
   * Returns who must get the outcome of a commit that is planned now.
   *
   * @param owesTurn whether the placer has promised its turn to the call of a client with an ID
   */
  Consumer<Outcome> watch(BiPredicate<Client.Name, Long> owesTurn) {
    Map<String, Waiter> known = Map.copyOf(byTask);
    Waiter first =
        byTask.values().stream()
            .filter(waiter -> owesTurn.test(waiter.client, waiter.id))
            .min(Comparator.comparingLong(Waiter::turn))
            .orElse(null);
    return outcome -> {
      if (first != null && outcome instanceof Outcome.Committed(long order, var groups)) {
        Terms.committed(order, groups).placements().keySet().stream()
            .flatMap(row -> Stream.ofNullable(known.get(row)))
            .filter(placed -> placed.equals(first) || placed.turn > first.turn)
            .forEach(_ -> recorder.promised(new PlacerHistory.Due(first.request.name(), order)));
      }
    };
  }
}
