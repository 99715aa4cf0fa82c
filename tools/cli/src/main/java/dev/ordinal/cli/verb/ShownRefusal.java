package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.print.Shown.Bytes;
import dev.ordinal.client.Key;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.RefusalReason;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The JSON form of a refusal, with the fields of {@code Refusal} in the wire contract. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownRefusal(
    String kind,
    String what,
    long order,
    long session,
    long shortfall,
    long present,
    @Nullable String dimension,
    @Nullable ShownDemand unmet,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Bytes> holders) {
  /** See {@link PoolRefusal.UnmetDemand}. */
  record ShownDemand(
      Bytes row,
      int demand,
      int alternative,
      int exhausted,
      int closed,
      int missing,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int tooSmall,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int reserved) {
    static ShownDemand of(PoolRefusal.UnmetDemand unmet) {
      return new ShownDemand(
          Bytes.of(unmet.row().toBytes()),
          unmet.demand(),
          unmet.alternative(),
          unmet.exhausted(),
          unmet.closed(),
          unmet.missing(),
          unmet.tooSmall(),
          unmet.reserved());
    }
  }

  static ShownRefusal of(RefusalReason reason) {
    return switch (reason) {
      case RefusalReason.Written why -> conflict("write", why.key(), why);
      case RefusalReason.Deleted why -> conflict("delete", why.key(), why);
      case RefusalReason.RangeChanged why -> conflict("phantom", why.range(), why);
      case RefusalReason.JournalMoved why -> conflict("journal-moved", "the journal", why);
      case RefusalReason.OutOfBounds(Key key, long shortfall, long present) ->
          other("bound", key, shortfall, present);
      case RefusalReason.GuardFailed(Key key) -> other("guard", key, 0, 0);
      case RefusalReason.CounterGuardFailed(Key key, long shortfall, long present) ->
          other("guard", key, shortfall, present);
      case RefusalReason.NotACounter(Key key) -> other("not-a-counter", key, 0, 0);
      case RefusalReason.IsACounter(Key key) -> other("is-a-counter", key, 0, 0);
      case RefusalReason.CounterExists(Key key) -> other("counter-exists", key, 0, 0);
      case RefusalReason.ValueExcluded(Key key, long value) ->
          other("initial-out-of-bounds", key, 0, value);
      case RefusalReason.RangeTooLarge why -> other("range-too-large", why.range(), 0, 0);
      case RefusalReason.LeaseEnded _ -> other("lease-ended", "the journal", 0, 0);
      case RefusalReason.LeaseFull _ -> other("lease-full", "the journal", 0, 0);
      case RefusalReason.Unrecognized _ -> other("unrecognized", "the journal", 0, 0);
      case PoolRefusal why ->
          new ShownRefusal(
              "pool-" + why.problem().name().toLowerCase(Locale.ROOT).replace('_', '-'),
              why.key().toString(),
              0,
              0,
              why.shortfall(),
              why.present(),
              why.dimension().isEmpty() ? null : why.dimension(),
              why.unmetDemand().map(ShownDemand::of).orElse(null),
              why.holders().stream().map(holder -> Bytes.of(holder.toBytes())).toList());
    };
  }

  private static ShownRefusal conflict(String kind, Object what, RefusalReason.Conflict why) {
    return new ShownRefusal(
        kind, what.toString(), why.order().value(), why.session(), 0, 0, null, null, List.of());
  }

  private static ShownRefusal other(String kind, Object what, long shortfall, long present) {
    return new ShownRefusal(kind, what.toString(), 0, 0, shortfall, present, null, null, List.of());
  }
}
