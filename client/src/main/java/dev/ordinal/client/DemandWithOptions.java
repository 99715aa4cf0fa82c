package dev.ordinal.client;

import java.util.List;
import java.util.Locale;

/** A demand that the released record {@link Demand} cannot express. */
record DemandWithOptions(Amounts amounts, List<Key> pools, int count, Kind kind)
    implements AllocationRequest {
  enum Kind {
    ORDINARY,
    FORCED,
    RESERVING,
    EXCLUSIVE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  DemandWithOptions {
    if (kind == Kind.RESERVING && amounts.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "the reservation in %s has no amounts; name at least one".formatted(pools));
    }
  }

  static DemandWithOptions of(AllocationRequest demand) {
    return new DemandWithOptions(demand.amounts(), demand.pools(), demand.count(), kindOf(demand));
  }

  private static Kind kindOf(AllocationRequest demand) {
    if (demand.isForced()) {
      return Kind.FORCED;
    }
    if (demand.isReserving()) {
      return Kind.RESERVING;
    }
    return demand.isExclusive() ? Kind.EXCLUSIVE : Kind.ORDINARY;
  }

  DemandWithOptions as(Kind wanted) {
    if (kind != Kind.ORDINARY && kind != wanted) {
      throw new IllegalArgumentException(
          "the demand for %s is %s, so it cannot also be %s".formatted(pools, kind, wanted));
    }
    return new DemandWithOptions(amounts, pools, count, wanted);
  }

  DemandWithOptions times(int distinct) {
    return new DemandWithOptions(amounts, pools, distinct, kind);
  }

  @Override
  public boolean isForced() {
    return kind == Kind.FORCED;
  }

  @Override
  public boolean isReserving() {
    return kind == Kind.RESERVING;
  }

  @Override
  public boolean isExclusive() {
    return kind == Kind.EXCLUSIVE;
  }
}
