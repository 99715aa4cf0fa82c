package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ordinal's figure in a row, divided by that of the better peer, or by that of a reference.
 *
 * @param system Ordinal with its own API, or with etcd's
 * @param figure which one: of a rate more is better, of a latency less
 * @param other the system that it is compared with: always etcd for etcd's API; for {@code
 *     put-10m}, Ordinal's own row {@code put-1m}
 * @param ownNodes whether the schedulers of both tried their own nodes first
 */
record Ratio(
    BenchRow row,
    String system,
    BenchRow.Figure figure,
    double ratio,
    String other,
    boolean ownNodes) {
  private static final String ETCD = "etcd";

  /**
   * Systems that run only if they are named, and have a ratio of their own. They are not at their
   * best on purpose, or guarantee less than a store with consensus.
   */
  static final List<String> REFERENCES =
      List.of("etcd-plain", OrdinalSystem.NAME_UNTRAINED, "postgresql", "valkey");

  /** Empty where nothing can be compared. */
  static List<Ratio> of(List<RowResult> results) {
    List<RowResult> measured =
        results.stream().filter(each -> each.compared() > 0 && each.failures().isEmpty()).toList();
    return measured.stream()
        .filter(Ratio::isOwn)
        .flatMap(own -> bases(own, measured).map(base -> between(own, base)))
        .toList();
  }

  private static Ratio between(RowResult own, RowResult base) {
    String other = isOwn(base) ? base.row().id() : base.system();
    return new Ratio(
        own.row(),
        own.system(),
        own.row().figure(),
        own.compared() / base.compared(),
        other,
        own.load().ownNodes());
  }

  private static Stream<RowResult> bases(RowResult own, List<RowResult> measured) {
    List<RowResult> alike =
        measured.stream().filter(each -> each.load().ownNodes() == own.load().ownNodes()).toList();
    Comparator<RowResult> byFigure = Comparator.comparingDouble(RowResult::compared);
    Optional<RowResult> better =
        alike.stream()
            .filter(each -> !REFERENCES.contains(each.system()) && isComparable(own, each))
            .min(own.row().figure() == BenchRow.Figure.RATE ? byFigure.reversed() : byFigure);
    return Stream.concat(better.stream(), alike.stream().filter(each -> isReference(own, each)));
  }

  private static boolean isReference(RowResult own, RowResult other) {
    boolean isOrdinal = other.system().equals(OrdinalSystem.NAME_UNTRAINED);
    return REFERENCES.contains(other.system())
        && other.row() == (isOrdinal ? own.row() : own.row().ofOthers());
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
