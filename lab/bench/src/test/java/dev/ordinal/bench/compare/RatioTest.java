package dev.ordinal.bench.compare;

import static dev.ordinal.bench.compare.Results.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.system.BenchRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class RatioTest {
  @Test
  void ofRatesTheHigherIsTheBetterOther() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8),
            result(BenchRow.PUT, "etcd", 15_000, 16),
            result(BenchRow.PUT, "zookeeper", 10_000, 4));

    assertThat(Ratio.of(BenchRow.PUT, results))
        .contains(new Ratio(BenchRow.PUT, BenchRow.Figure.RATE, 2, "etcd"));
  }

  @Test
  void ofLatenciesTheLowerIsTheBetterOther() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_ONE, "ordinal", 700, 1.5),
            result(BenchRow.PUT_ONE, "etcd", 900, 1),
            result(BenchRow.PUT_ONE, "zookeeper", 800, 0.5));

    assertThat(Ratio.of(BenchRow.PUT_ONE, results))
        .contains(new Ratio(BenchRow.PUT_ONE, BenchRow.Figure.LATENCY, 3, "zookeeper"));
  }

  @Test
  void aSystemThatDidNothingIsNotTheBetterOne() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_ONE, "ordinal", 700, 1.5), result(BenchRow.PUT_ONE, "etcd", 0, 0));

    assertThat(Ratio.of(BenchRow.PUT_ONE, results)).isEmpty();
  }

  @Test
  void unaryPutsAreComparedWithThePutsOfTheOthers() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8),
            result(BenchRow.PUT, "etcd", 10_000, 16),
            result(BenchRow.PUT_UNARY, "ordinal", 15_000, 12));

    assertThat(Ratio.of(BenchRow.PUT_UNARY, results))
        .contains(new Ratio(BenchRow.PUT_UNARY, BenchRow.Figure.RATE, 1.5, "etcd"));
  }

  @Test
  void otherRowsDoNotCount() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8), result(BenchRow.READ, "etcd", 15_000, 16));

    assertThat(Ratio.of(BenchRow.PUT, results)).isEmpty();
  }
}
