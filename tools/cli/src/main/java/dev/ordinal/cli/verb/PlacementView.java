package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown.Bytes;
import dev.ordinal.client.Key;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.common.Printable;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats what became of a placer's call. A failure looks like that of a commit. */
final class PlacementView {
  private PlacementView() {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String outcome,
      @Nullable Long order,
      @Nullable String why,
      @Nullable List<ShownTask> placements) {}

  private record ShownTask(Bytes key, Bytes row, List<Bytes> pools) {}

  /** Prints a call that has ended. */
  static ExitCode print(CompletableFuture<PlacementResult> call, Printer out) {
    if (call.isCompletedExceptionally()) {
      return Committing.print(outcome(call.exceptionNow()), out);
    }
    PlacementResult result = call.resultNow();
    String outcome = result.status().name().toLowerCase(Locale.ROOT).replace('_', '-');
    if (!result.isPlaced()) {
      String why = result.explanation();
      out.print(new Shown(outcome, null, why, null), () -> Printable.line(why));
      return ExitCode.REFUSED;
    }
    List<Key> keys = List.copyOf(result.placements().keySet());
    List<ShownTask> tasks = keys.stream().map(key -> shown(result, key)).toList();
    out.print(
        new Shown(outcome, result.order().value(), null, tasks),
        () ->
            keys.stream()
                .map(key -> text(result, key))
                .collect(Collectors.joining(System.lineSeparator())));
    return ExitCode.OK;
  }

  private static Outcome outcome(Throwable failure) {
    String why = String.valueOf(failure.getMessage());
    return switch (failure) {
      case NotCommittedException unknown -> unknown.outcome();
      case OrdinalException known ->
          known.kind() == OrdinalException.Kind.INVALID
                  || known.kind() == OrdinalException.Kind.REFUSED
              ? new Outcome.Invalid(why)
              : new Outcome.NotAccepted(Outcome.NotAccepted.Cause.UNAVAILABLE, why);
      default -> throw new IllegalStateException("the placer has failed", failure);
    };
  }

  private static ShownTask shown(PlacementResult result, Key key) {
    return new ShownTask(
        bytes(key),
        bytes(row(result, key)),
        pools(result, key).stream().map(PlacementView::bytes).toList());
  }

  /** The task's own key, which a row under a prefix holds as a name, is left out. */
  private static String text(PlacementResult result, Key key) {
    List<Key> pools = pools(result, key);
    Key row = row(result, key);
    String more =
        pools.stream()
            .skip(1)
            .filter(pool -> !pool.equals(key))
            .map(Key::toString)
            .collect(Collectors.joining(", "));
    return "placed %s on %s%s%s"
        .formatted(
            key,
            pools.getFirst(),
            row.equals(key) ? "" : " as " + row,
            more.isEmpty() ? "" : " with " + more);
  }

  private static List<Key> pools(PlacementResult result, Key key) {
    return Objects.requireNonNull(result.placements().get(key));
  }

  private static Key row(PlacementResult result, Key key) {
    return Objects.requireNonNull(result.rows().get(key));
  }

  private static Bytes bytes(Key key) {
    return Bytes.of(key.toBytes());
  }
}
