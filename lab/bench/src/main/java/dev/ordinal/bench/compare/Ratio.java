package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ordinal's figure in a row, divided by that of the better of the others.
 *
 * @param figure which one: of a rate more is better, of a latency less
 * @param other the system that it is compared with
 */
record Ratio(BenchRow row, BenchRow.Figure figure, double ratio, String other) {
  /** Empty where nothing can be compared. */
  static Optional<Ratio> of(BenchRow row, List<RowResult> results) {
    List<RowResult> measured = results.stream().filter(each -> each.compared() > 0).toList();
    Comparator<RowResult> byFigure = Comparator.comparingDouble(RowResult::compared);
    Optional<RowResult> better =
        measured.stream()
            .filter(
                each -> each.row() == row.ofOthers() && !each.system().equals(OrdinalSystem.NAME))
            .min(row.figure() == BenchRow.Figure.RATE ? byFigure.reversed() : byFigure);
    return measured.stream()
        .filter(each -> each.row() == row && each.system().equals(OrdinalSystem.NAME))
        .findFirst()
        .flatMap(own ->
            better.map(other ->
                new Ratio(row, row.figure(), own.compared() / other.compared(), other.system())));
  }
}
