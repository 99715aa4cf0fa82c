package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ordinal's figure in a row, divided by that of the better of the others.
 *
 * @param system Ordinal with its own API, or with etcd's
 * @param figure which one: of a rate more is better, of a latency less
 * @param other the system that it is compared with: always etcd for etcd's API; for {@code
 *     put-10m}, Ordinal's own row {@code put-1m}
 */
record Ratio(BenchRow row, String system, BenchRow.Figure figure, double ratio, String other) {
  private static final String ETCD = "etcd";

  /** Empty where nothing can be compared. */
  static List<Ratio> of(BenchRow row, List<RowResult> results) {
    List<RowResult> measured =
        results.stream().filter(each -> each.compared() > 0 && each.failures().isEmpty()).toList();
    return measured.stream()
        .filter(each -> each.row() == row && isOwn(each))
        .flatMap(own -> base(own, measured).map(base -> between(own, base)).stream())
        .toList();
  }

  private static Ratio between(RowResult own, RowResult base) {
    String other = isOwn(base) ? base.row().id() : base.system();
    return new Ratio(
        own.row(), own.system(), own.row().figure(), own.compared() / base.compared(), other);
  }

  private static Optional<RowResult> base(RowResult own, List<RowResult> measured) {
    Comparator<RowResult> byFigure = Comparator.comparingDouble(RowResult::compared);
    return measured.stream()
        .filter(each -> isComparable(own, each))
        .min(own.row().figure() == BenchRow.Figure.RATE ? byFigure.reversed() : byFigure);
  }

  private static boolean isComparable(RowResult own, RowResult other) {
    if (own.row() == BenchRow.PUT_10M) {
      return other.row() == BenchRow.PUT_1M && other.system().equals(own.system());
    }
    boolean asEtcd = own.system().equals(OrdinalSystem.NAME_AS_ETCD);
    return other.row() == own.row().ofOthers()
        && (asEtcd ? other.system().equals(ETCD) : !isOwn(other));
  }

  private static boolean isOwn(RowResult result) {
    return result.system().equals(OrdinalSystem.NAME)
        || result.system().equals(OrdinalSystem.NAME_AS_ETCD);
  }
}
