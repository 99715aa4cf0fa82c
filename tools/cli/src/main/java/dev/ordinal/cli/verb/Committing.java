package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown.Bytes;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolDiagnosis;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.UnmetDemand;
import dev.ordinal.common.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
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

  /** See {@code Refusal} in the wire contract. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record ShownRefusal(
      String kind,
      String what,
      long order,
      long session,
      long shortfall,
      long present,
      @Nullable String dimension,
      @Nullable ShownDemand unmet,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Bytes> holders) {}

  /** See {@link UnmetDemand}. */
  private record ShownDemand(
      Bytes row,
      int demand,
      int alternative,
      int exhausted,
      int closed,
      int missing,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int tooSmall,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int reserved) {
    static ShownDemand of(UnmetDemand unmet, PoolDiagnosis why) {
      return new ShownDemand(
          bytes(unmet.row()),
          unmet.demand(),
          unmet.alternative(),
          unmet.exhausted(),
          unmet.closed(),
          unmet.missing(),
          why.tooSmallCandidates(),
          why.reservedCandidates());
    }
  }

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
              "committed",
              done.order().value(),
              groups(done, done.groups()),
              null,
              placements(done));
      case Outcome.Refused(var groups, var current) ->
          new Shown("refused", current.value(), groups(outcome, groups), null);
      case Outcome.TooOld(_, var current) ->
          new Shown("too-old", current.value(), null, text(outcome));
      case Outcome.OutOfRange(var current, _) ->
          new Shown("out-of-range", current.value(), null, text(outcome));
      case Outcome.Invalid(var reason) -> new Shown("invalid", null, null, reason);
      case Outcome.NotAccepted(var reason) -> new Shown("not-accepted", null, null, reason);
      case Outcome.Unknown(_, _, var reason) -> new Shown("unknown", null, null, reason);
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

  private static List<ShownGroup> groups(Outcome outcome, List<GroupOutcome> groups) {
    return IntStream.range(0, groups.size())
        .mapToObj(i ->
            switch (groups.get(i)) {
              case GroupOutcome.Accepted(int alternative) -> new ShownGroup(alternative, null);
              case GroupOutcome.NotJudged() -> new ShownGroup(null, null);
              case GroupOutcome.Refused(Refusal why) ->
                  new ShownGroup(null, refusal(why, outcome.poolDiagnosis(i)));
            })
        .toList();
  }

  private static ShownRefusal refusal(Refusal why, Optional<PoolDiagnosis> ofPool) {
    return new ShownRefusal(
        ofPool.map(Committing::kind).orElseGet(() -> name(why.kind())),
        what(why),
        why.order().value(),
        why.session(),
        why.shortfall(),
        why.present(),
        ofPool.map(pool -> pool.refusal().dimension()).filter(name -> !name.isEmpty()).orElse(null),
        ofPool
            .flatMap(pool -> pool.unmetDemand().map(unmet -> ShownDemand.of(unmet, pool)))
            .orElse(null),
        ofPool.stream().flatMap(pool -> pool.holders().stream()).map(Committing::bytes).toList());
  }

  private static String kind(PoolDiagnosis pool) {
    return pool.isPoolTooLarge() ? "pool-too-large" : "pool-" + name(pool.refusal().problem());
  }

  static String text(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed done ->
          "committed at order ID " + done.order() + picks(done) + chosenPools(done);
      case Outcome.Refused refused -> reasons(refused);
      case Outcome.TooOld(var horizon, var current) ->
          "refused: it read before order ID %s, the oldest that can be validated (now at %s)"
              .formatted(horizon, current);
      case Outcome.OutOfRange(var current, var history) ->
          "refused: it read beyond order ID %s, or in another history than %s"
              .formatted(current, history);
      case Outcome.Invalid(var reason) -> "invalid: " + reason;
      case Outcome.NotAccepted(var reason) -> "not accepted, nothing changed: " + reason;
      case Outcome.Unknown(long session, long sequence, var reason) ->
          "unknown, it may have taken effect: %s (session %d, sequence %d)"
              .formatted(reason, session, sequence);
    };
  }

  private static String reasons(Outcome.Refused refused) {
    StringJoiner text = new StringJoiner("; ", "refused: ", "");
    for (int i = 0; i < refused.groups().size(); i++) {
      if (refused.groups().get(i) instanceof GroupOutcome.Refused(Refusal why)) {
        text.add(explain(why, refused.poolDiagnosis(i)));
      }
    }
    return text.toString();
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
      case GroupOutcome.Refused(Refusal why) ->
          "refused (" + explain(why, committed.poolDiagnosis(group)) + ")";
      case GroupOutcome.NotJudged() -> "not validated";
    };
  }

  private static String explain(Refusal why, Optional<PoolDiagnosis> ofPool) {
    return ofPool.map(PoolDiagnosis::toString).orElseGet(() -> explain(why));
  }

  /** The reason for a refusal, as text. */
  static String explain(Refusal why) {
    String by =
        why.order().value() == 0
            ? ""
            : " at order ID "
                + why.order()
                + (why.session() == 0 ? "" : " by session " + why.session());
    return switch (why.reason()) {
      case RefusalReason.Written(Key key, _, _) -> key + " was written" + by;
      case RefusalReason.Deleted(Key key, _, _) -> key + " was deleted" + by;
      case RefusalReason.RangeChanged(KeyRange range, _, _) ->
          "something in " + range + " changed" + by;
      case RefusalReason.JournalMoved _ -> "another transaction committed" + by;
      case RefusalReason.OutOfBounds(Key key, long shortfall, long present) ->
          "%s would break its bound by %,d (now %,d)".formatted(key, shortfall, present);
      case RefusalReason.GuardFailed(Key key) -> "a guard on " + key + " does not hold";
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
          "the lease, or all leases and keys with a time to live together, can take no more"
              + " keys or claims; delete some, or wait until they expire";
      case RefusalReason.Unrecognized() ->
          "the store refused " + what(why) + " for a reason this program does not know";
    };
  }

  private static String name(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String what(Refusal why) {
    if (why.range() != null) {
      return why.range().toString();
    }
    return why.key() == null ? "the journal" : why.key().toString();
  }
}
