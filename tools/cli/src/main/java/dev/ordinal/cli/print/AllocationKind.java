package dev.ordinal.cli.print;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of allocations, as the commands write and read them. */
public enum AllocationKind {
  ORDINARY,
  RESERVATION,
  NAME;

  /** {@code held} is one of a row's demands. */
  public static AllocationKind of(Demand held) {
    if (held.isReserving()) {
      return RESERVATION;
    }
    return held.isExclusive() ? NAME : ORDINARY;
  }

  /** The demand that makes such an allocation. A name has no amounts. */
  public Demand demand(Amounts amounts, Key pool) {
    return switch (this) {
      case ORDINARY -> Demand.of(amounts, pool);
      case RESERVATION -> Demand.of(amounts, pool).reserving();
      case NAME -> Demand.exclusive(pool);
    };
  }

  /** The field {@code kind} in JSON, which an ordinary allocation lacks. */
  public @Nullable String field() {
    return this == ORDINARY ? null : name().toLowerCase(Locale.ROOT);
  }
}
