package dev.ordinal.bench.compare;

import static dev.ordinal.bench.compare.Results.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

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
            result(BenchRow.PUT, "rival", 10_000, 4));

    assertThat(Ratio.of(results))
        .containsExactly(
            new Ratio(BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 2, "etcd", false));
  }

  @Test
  void ofLatenciesTheLowerIsTheBetterOther() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_ONE, "ordinal", 700, 1.5),
            result(BenchRow.PUT_ONE, "etcd", 900, 1),
            result(BenchRow.PUT_ONE, "rival", 800, 0.5));

    assertThat(Ratio.of(results))
        .containsExactly(
            new Ratio(BenchRow.PUT_ONE, "ordinal", BenchRow.Figure.LATENCY, 3, "rival", false));
  }

  @Test
  void aSystemThatDidNothingIsNotTheBetterOne() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_ONE, "ordinal", 700, 1.5), result(BenchRow.PUT_ONE, "etcd", 0, 0));

    assertThat(Ratio.of(results)).isEmpty();
  }

  @Test
  void unaryPutsAreComparedWithThePutsOfTheOthers() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8),
            result(BenchRow.PUT, "etcd", 10_000, 16),
            result(BenchRow.PUT_UNARY, "ordinal", 15_000, 12));

    assertThat(Ratio.of(results))
        .containsExactly(
            new Ratio(BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 3, "etcd", false),
            new Ratio(BenchRow.PUT_UNARY, "ordinal", BenchRow.Figure.RATE, 1.5, "etcd", false));
  }

  @Test
  void tenMillionKeysAreComparedWithOrdinalsOwnMillion() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT_1M, "ordinal", 30_000, 8),
            result(BenchRow.PUT_1M, "etcd", 40_000, 16),
            result(BenchRow.PUT_10M, "ordinal", 15_000, 12));

    assertThat(Ratio.of(results))
        .endsWith(
            new Ratio(BenchRow.PUT_10M, "ordinal", BenchRow.Figure.RATE, 0.5, "put-1m", false));
  }

  @Test
  void aReferenceHasItsOwnRatioAndIsNoPeer() {
    List<RowResult> results =
        List.of(
            result(BenchRow.POOLS_64, "ordinal", 6_000, 1),
            result(BenchRow.PLACEMENTS_64, "etcd", 1_000, 1),
            result(BenchRow.PLACEMENTS_64, "etcd-plain", 2_000, 1),
            result(BenchRow.PLACEMENTS_64, "ordinal-untrained", 3_000, 1),
            result(BenchRow.POOLS_64, "ordinal-untrained", 4_000, 1));

    assertThat(Ratio.of(results))
        .extracting(Ratio::other, Ratio::ratio)
        .containsExactly(
            tuple("etcd", 6.0), tuple("etcd-plain", 3.0), tuple("ordinal-untrained", 1.5));
  }

  @Test
  void eachDatabaseHasItsOwnRatioBesideThatOfEtcd() {
    List<RowResult> results =
        List.of(
            result(BenchRow.SINGLE_16, "ordinal", 6_000, 1),
            result(BenchRow.SINGLE_16, "etcd", 1_000, 1),
            result(BenchRow.SINGLE_16, "postgresql", 3_000, 1),
            result(BenchRow.SINGLE_16, "valkey", 12_000, 1));

    assertThat(Ratio.of(results))
        .extracting(Ratio::other, Ratio::ratio)
        .containsExactly(tuple("etcd", 6.0), tuple("postgresql", 2.0), tuple("valkey", 0.5));
  }

  @Test
  void onlyResultsOfTheSamePolicyAreCompared() {
    List<RowResult> results =
        List.of(
            Results.onOwnNodes(BenchRow.POOLS_16, "ordinal", 8_000),
            Results.onOwnNodes(BenchRow.PLACEMENTS_16, "etcd", 4_000),
            result(BenchRow.POOLS_16, "ordinal", 6_000, 1),
            result(BenchRow.PLACEMENTS_16, "etcd", 1_000, 1));

    assertThat(Ratio.of(results))
        .extracting(Ratio::ownNodes, Ratio::ratio)
        .containsExactly(tuple(true, 2.0), tuple(false, 6.0));
  }

  @Test
  void etcdsApiIsComparedWithEtcdAndIsNoPeer() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 40_000, 8),
            result(BenchRow.PUT, "etcd", 10_000, 16),
            result(BenchRow.PUT, "ordinal-etcd", 30_000, 16),
            result(BenchRow.PUT, "rival", 20_000, 4));

    assertThat(Ratio.of(results))
        .containsExactly(
            new Ratio(BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 2, "rival", false),
            new Ratio(BenchRow.PUT, "ordinal-etcd", BenchRow.Figure.RATE, 3, "etcd", false));
  }

  @Test
  void otherRowsDoNotCount() {
    List<RowResult> results =
        List.of(
            result(BenchRow.PUT, "ordinal", 30_000, 8), result(BenchRow.READ, "etcd", 15_000, 16));

    assertThat(Ratio.of(results)).isEmpty();
  }
}
