package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown.Bytes;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.common.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats the outcome of a commit. */
final class Committing {
  private Committing() {}

  /** The JSON form: {@code outcome} is the case's name in lower case. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String outcome,
      @Nullable Long order,
      @Nullable List<ShownGroup> groups,
      @Nullable String why,
      @Nullable List<ShownPlacement> placements) {
    Shown(
        String outcome,
        @Nullable Long order,
        @Nullable List<ShownGroup> groups,
        @Nullable String why) {
      this(outcome, order, groups, why, null);
    }
  }

  /** The pool of each demand of a row. */
  private record ShownPlacement(Bytes key, List<Bytes> pools) {}

  /** An accepted group has an alternative, a refused one a refusal. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record ShownGroup(@Nullable Integer alternative, @Nullable ShownRefusal refusal) {}

  static ExitCode print(Outcome outcome, Printer out) {
    out.print(shown(outcome), () -> Printable.line(text(outcome)));
    return exitCode(outcome);
  }

  static ExitCode exitCode(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed _ -> ExitCode.OK;
      case Outcome.Refused _ -> ExitCode.REFUSED;
      case Outcome.TooOld _, Outcome.OutOfRange _ -> ExitCode.OUT_OF_RANGE;
      case Outcome.Invalid _ -> ExitCode.USAGE;
      case Outcome.NotAccepted refused ->
          refused.isStoreFull() ? ExitCode.STORE_FULL : ExitCode.UNAVAILABLE;
      case Outcome.Unknown _ -> ExitCode.UNKNOWN;
    };
  }

  private static Shown shown(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed done ->
          new Shown(
              "committed", done.order().value(), groups(done.groups()), null, placements(done));
      case Outcome.Refused(var groups, var current) ->
          new Shown("refused", current.value(), groups(groups), null);
      case Outcome.TooOld(_, var current) ->
          new Shown("too-old", current.value(), null, text(outcome));
      case Outcome.OutOfRange(var current, _) ->
          new Shown("out-of-range", current.value(), null, text(outcome));
      case Outcome.Invalid(var reason) -> new Shown("invalid", null, null, reason);
      case Outcome.NotAccepted(_, var reason) -> new Shown("not-accepted", null, null, reason);
      case Outcome.Unknown(_, var reason) -> new Shown("unknown", null, null, reason);
    };
  }

  private static @Nullable List<ShownPlacement> placements(Outcome.Committed committed) {
    List<ShownPlacement> all = new ArrayList<>();
    committed
        .placements()
        .forEach((row, pools) ->
            all.add(
                new ShownPlacement(bytes(row), pools.stream().map(Committing::bytes).toList())));
    return all.isEmpty() ? null : all;
  }

  private static Bytes bytes(Key key) {
    return Bytes.of(key.toBytes());
  }

  private static List<ShownGroup> groups(List<GroupOutcome> groups) {
    return groups.stream()
        .map(group ->
            switch (group) {
              case GroupOutcome.Accepted(int alternative) -> new ShownGroup(alternative, null);
              case GroupOutcome.NotJudged() -> new ShownGroup(null, null);
              case Refusal why -> new ShownGroup(null, ShownRefusal.of(why.reason()));
            })
        .toList();
  }

  static String text(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed done ->
          "committed at order ID " + done.order() + picks(done) + chosenPools(done);
      case Outcome.Refused refused ->
          refused.refusals().stream()
              .map(Committing::explain)
              .collect(Collectors.joining("; ", "refused: ", ""));
      case Outcome.TooOld(var horizon, var current) ->
          "refused: it read before order ID %s, the oldest that can be validated (now at %s)"
              .formatted(horizon, current);
      case Outcome.OutOfRange(var current, var history) ->
          "refused: it read beyond order ID %s, or in another history than %s"
              .formatted(current, history);
      case Outcome.Invalid(var reason) -> "invalid: " + reason;
      case Outcome.NotAccepted(_, var reason) -> "not accepted, nothing changed: " + reason;
      case Outcome.Unknown(var transaction, var reason) ->
          "unknown, it may have taken effect: "
              + reason
              + transaction
                  .map(id -> " (session %d, sequence %d)".formatted(id.session(), id.sequence()))
                  .orElse("");
    };
  }

  private static String chosenPools(Outcome.Committed committed) {
    StringBuilder text = new StringBuilder();
    committed
        .placements()
        .forEach((row, pools) -> {
          String names = pools.stream().map(Key::toString).collect(Collectors.joining(" and "));
          text.append("; ")
              .append(row)
              .append(pools.isEmpty() ? " holds nothing" : " is allocated from " + names);
        });
    return text.toString();
  }

  private static String picks(Outcome.Committed committed) {
    int groups = committed.groups().size();
    return groups == 1
        ? ""
        : IntStream.range(0, groups)
            .mapToObj(group -> pick(committed, group))
            .collect(Collectors.joining(", ", " with groups: ", ""));
  }

  private static String pick(Outcome.Committed committed, int group) {
    return switch (committed.groups().get(group)) {
      case GroupOutcome.Accepted(int alternative) -> "alternative " + alternative;
      case Refusal why -> "refused (" + explain(why) + ")";
      case GroupOutcome.NotJudged() -> "not validated";
    };
  }

  /** The reason for a refusal, as text. */
  static String explain(Refusal why) {
    String by =
        why.reason() instanceof RefusalReason.Conflict conflict && conflict.order().value() != 0
            ? " at order ID "
                + conflict.order()
                + (conflict.session() == 0 ? "" : " by session " + conflict.session())
            : "";
    return switch (why.reason()) {
      case RefusalReason.Written(Key key, _, _) -> key + " was written" + by;
      case RefusalReason.Deleted(Key key, _, _) -> key + " was deleted" + by;
      case RefusalReason.RangeChanged(KeyRange range, _, _) ->
          "something in " + range + " changed" + by;
      case RefusalReason.JournalMoved _ -> "another transaction committed" + by;
      case RefusalReason.OutOfBounds(Key key, long shortfall, long present) ->
          "%s would break its bound by %,d (now %,d)".formatted(key, shortfall, present);
      case RefusalReason.GuardFailed(Key key) ->
          "a guard on %s does not hold, or an update or extension finds no row that it can change"
              .formatted(key);
      case RefusalReason.CounterGuardFailed(Key key, long shortfall, _) ->
          "a guard on %s does not hold (off by %,d)".formatted(key, shortfall);
      case RefusalReason.NotACounter(Key key) ->
          key + " holds no counter: it does not exist, or holds a value; createCounter makes one";
      case RefusalReason.IsACounter(Key key) -> key + " is a counter, it cannot be put";
      case RefusalReason.CounterExists(Key key) -> key + " exists already";
      case RefusalReason.ValueExcluded(Key key, _) ->
          "the bounds of " + key + " exclude its value, now or when its claims are released";
      case RefusalReason.RangeTooLarge(KeyRange range) ->
          "the range " + range + " holds more keys than one transaction may write";
      case RefusalReason.LeaseEnded() -> "the lease that it needs has ended";
      case RefusalReason.LeaseFull() ->
          "the lease, or all leases together, can take no more"
              + " keys or claims; delete some, or wait until they expire";
      case PoolRefusal _, RefusalReason.Unrecognized _ -> why.explanation();
    };
  }
}
