package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.PlacerJudge;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Eligible;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.NewRow;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Size;
import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.request.Template;
import dev.ordinal.placer.request.Wait;
import java.util.List;

/** The words of histories in those of the placer, and back. */
final class PlacerTerms {
  private static final int WIRE_BYTES = 256;

  private PlacerTerms() {}

  /** {@code turn}: 0 if it has none yet. */
  static Request request(SeenRequest request, long waitMillis, long turn) {
    Key reservations =
        request.has(SeenRequest.Feature.RESERVING) ? Terms.key(PlacerJudge.RESERVATIONS) : null;
    return new Request(
        request.tasks().stream().map(key -> task(key, request)).toList(),
        Affinity.NONE,
        new Wait(waitMillis, request.priority(), reservations, turn),
        WIRE_BYTES);
  }

  private static Task task(String key, SeenRequest request) {
    SeenAmounts amounts = request.size();
    Size size = new Size(Amounts.of("cpu=%d memory=%d".formatted(amounts.cpu(), amounts.memory())));
    List<Ask<Key>> shared =
        request.has(SeenRequest.Feature.QUOTA)
            ? List.of(new Ask<>(size, List.of(Terms.key(PlacerJudge.QUOTA)), 1, false))
            : List.of();
    Template prefix =
        request.has(SeenRequest.Feature.UNDER_MACHINE)
            ? Template.parse(Terms.key(PlacerJudge.ROW_TEMPLATE).bytes())
            : null;
    return new Task(
        Terms.key(key),
        new NewRow(Value.of(request.name()), null, prefix, new Tenure.Forever()),
        new Needs(size, Eligible.ALL, Strategy.RANDOM, shared, List.of()),
        Task.NO_WRITES,
        List.of());
  }

  static PlacerCall.Ending ending(Answer answer) {
    if (answer.status() == Answer.Status.PLACED) {
      return new PlacerCall.Placed(answer.order(), Terms.pools(answer.placements()));
    }
    return answer.status() == Answer.Status.UNKNOWN
        ? new PlacerCall.InDoubt()
        : new PlacerCall.Unplaced(answer.status().name());
  }
}
