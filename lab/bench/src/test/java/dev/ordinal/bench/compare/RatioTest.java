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
        .containsExactly(new Ratio(BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 2, "etcd"));
  }

  @Test
  void ofLatenciesTheLowerIsTheBetterOther() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_ONE, "ordinal", 700, 1.5),
            result(BenchRow.PUT_ONE, "etcd", 900, 1),
            result(BenchRow.PUT_ONE, "zookeeper", 800, 0.5));

    assertThat(Ratio.of(BenchRow.PUT_ONE, results))
        .containsExactly(
            new Ratio(BenchRow.PUT_ONE, "ordinal", BenchRow.Figure.LATENCY, 3, "zookeeper"));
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
        .containsExactly(
            new Ratio(BenchRow.PUT_UNARY, "ordinal", BenchRow.Figure.RATE, 1.5, "etcd"));
  }

  @Test
  void tenMillionKeysAreComparedWithOrdinalsOwnMillion() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_1M, "ordinal", 30_000, 8),
            result(BenchRow.PUT_1M, "etcd", 40_000, 16),
            result(BenchRow.PUT_10M, "ordinal", 15_000, 12));

    assertThat(Ratio.of(BenchRow.PUT_10M, results))
        .containsExactly(
            new Ratio(BenchRow.PUT_10M, "ordinal", BenchRow.Figure.RATE, 0.5, "put-1m"));
  }

  @Test
  void theFastestTrialChoosesTheConnections() {
    List<RowResult.Trial> trials =
        List.of(
            new RowResult.Trial(1, 1, 7),
            new RowResult.Trial(6, 1, 21),
            new RowResult.Trial(16, 1, 19));

    assertThat(RowResult.Trial.best(trials).connections()).isEqualTo(6);
  }

  @Test
  void etcdsApiIsComparedWithEtcdAndIsNoPeer() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 40_000, 8),
            result(BenchRow.PUT, "etcd", 10_000, 16),
            result(BenchRow.PUT, "ordinal-etcd", 30_000, 16),
            result(BenchRow.PUT, "zookeeper", 20_000, 4));

    assertThat(Ratio.of(BenchRow.PUT, results))
        .containsExactly(
            new Ratio(BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 2, "zookeeper"),
            new Ratio(BenchRow.PUT, "ordinal-etcd", BenchRow.Figure.RATE, 3, "etcd"));
  }

  @Test
  void otherRowsDoNotCount() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8), result(BenchRow.READ, "etcd", 15_000, 16));

    assertThat(Ratio.of(BenchRow.PUT, results)).isEmpty();
  }
}
