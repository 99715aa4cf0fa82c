package dev.ordinal.bench.compare;

import static dev.ordinal.bench.compare.Results.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.placement.PlacementTally.Contention;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.RunningSystem.Findings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ComparisonTableTest {
  private static final ComparisonReport.Conditions CONDITIONS =
      new ComparisonReport.Conditions(2, 3, 10_000, 256, 0, 20, 3, 5, 20, null, 0);

  @Test
  void aRowNamesEachSystemWithWhatItsServersAndClientsCost() {
    String text =
        ComparisonTable.of(
            report(
                List.of(
                    result(BenchRow.PUT, "ordinal", 12_345, 15.5),
                    result(BenchRow.PUT, "etcd", 10_000, 20)),
                List.of(
                    new Ratio(
                        BenchRow.PUT, "ordinal", BenchRow.Figure.RATE, 1.2345, "etcd", false)),
                List.of("rival is not measured: it is missing")));

    assertThat(text)
        .contains("replicas: 3; processors: 2; 10,000 keys, values of 256 bytes")
        .containsPattern(
            "put +ordinal +6 +12,345 +15.5 +155 +95.0 = 40.0 \\+ 25.0 \\+ 30.0"
                + " +8.00 +1,500 +300 +110 +1.23 × the rate of etcd\n")
        .containsPattern("\n +etcd +6 +10,000 .* 300 +110\n")
        .contains("ordinal: a replica had at most 300 MiB resident")
        .contains("ordinal: applying waited at most 12 ms for a save or checkpoint")
        .contains("ordinal: a replica, killed after the last row, had all commits again in 5.3 s")
        .endsWith("rival is not measured: it is missing");
  }

  @Test
  void aRowOfSchedulersNamesItsPolicyAndTheVariantThatTrialsChose() {
    var load = new RowResult.Load(1_000, 16, 32, Map.of("candidates", "3"), true, List.of());
    var contention = new Contention(0.25, 0.005, 0.9);
    Window window =
        new Window(900, new Window.Latency(1, 2, 3), 8, List.of(1.0), 0, List.of(1L), contention);
    RowResult etcd = RowResult.of(BenchRow.PLACEMENTS_16, "etcd", load, List.of(window), Map.of());

    assertThat(ComparisonTable.of(report(List.of(etcd), List.of(), List.of())))
        .containsPattern("placements-16 own +etcd +32 +25.0 +0.50 +90.0 +candidates=3\n");
  }

  @Test
  void severalWindowsShowTheirSpread() {
    List<Window> windows =
        List.of(Results.window(900, 1), Results.window(1_000, 2), Results.window(1_100, 3));
    RowResult three = RowResult.of(BenchRow.PUT, "etcd", Results.LOAD, windows, Map.of());

    assertThat(ComparisonTable.of(report(List.of(three), List.of(), List.of())))
        .containsPattern("put +etcd +6 +1,000 ±10% +2.00 ±50% +20.0 ±50% ");
  }

  @Test
  void aRatioOfLatenciesSaysThatLessIsBetter() {
    ComparisonReport report =
        report(
            List.of(result(BenchRow.PUT_ONE, "ordinal", 900, 1)),
            List.of(
                new Ratio(
                    BenchRow.PUT_ONE, "ordinal", BenchRow.Figure.LATENCY, 0.8, "etcd", false)),
            List.of());

    assertThat(ComparisonTable.of(report)).contains("0.80 × the p50 of etcd (less is better)");
  }

  @Test
  void columnsStayUnderTheirHeadsWithFiveReplicas() {
    Window window =
        new Window(
            900,
            new Window.Latency(1, 10, 20),
            8,
            Collections.nCopies(5, 1_200.0),
            1_500,
            Collections.nCopies(5, 100L << 20),
            null);
    RowResult five = RowResult.of(BenchRow.PUT, "etcd", Results.LOAD, List.of(window), Map.of());

    List<String> table =
        ComparisonTable.of(report(List.of(five), List.of(), List.of()))
            .lines()
            .dropWhile(line -> !line.startsWith("ROW"))
            .toList();

    assertThat(table.get(1).indexOf("      8.00")).isEqualTo(table.get(0).indexOf("CLIENT CPU"));
  }

  @Test
  void operationsWithoutEffectAreTold() {
    RowResult failed = result(BenchRow.TXN, "ordinal", 5, 1, Map.of("Invalid[no]", 3L));
    ComparisonReport report = report(List.of(failed), List.of(), List.of());

    assertThat(report.hasFailures()).isTrue();
    assertThat(ComparisonTable.of(report))
        .containsPattern("txn +ordinal +6 +5.00 .* FAILED, see below\n")
        .endsWith("FAILED in txn, ordinal, 3 times: Invalid[no]");
  }

  @Test
  void aRowThatCouldNotBeMeasuredIsTold() {
    RowResult broken =
        RowResult.of(BenchRow.TXN, "etcd", Results.LOAD, List.of(), Map.of("it ended", 1L));

    assertThat(ComparisonTable.of(report(List.of(broken), List.of(), List.of())))
        .containsPattern("txn +etcd +6( +–){8} +FAILED, see below\n")
        .endsWith("FAILED in txn, etcd, once: it ended");
  }

  @Test
  void jsonNamesRowsAsTheOptionsDo() {
    ComparisonReport report =
        report(
            List.of(result(BenchRow.PUT_ONE, "etcd", 900, 1)),
            List.of(
                new Ratio(
                    BenchRow.PUT_ONE, "ordinal", BenchRow.Figure.LATENCY, 1.5, "etcd", false)),
            List.of());

    JsonNode json = JsonMapper.builder().build().valueToTree(report);

    assertThat(json.at("/results/0/row").asString()).isEqualTo("put-one");
    assertThat(json.at("/results/0/rate/median").asDouble()).isEqualTo(900);
    assertThat(json.at("/results/0/load/connections").asInt()).isEqualTo(6);
    assertThat(json.at("/results/0/load/trials/1/rate").asDouble()).isEqualTo(21);
    assertThat(json.at("/ratios/0/figure").asString()).isEqualTo("p50");
  }

  @Test
  void figuresHaveThreeDigitsThatCount() {
    assertThat(
            List.of(
                ComparisonTable.figure(1_234.5),
                ComparisonTable.figure(12.345),
                ComparisonTable.figure(1.2345)))
        .containsExactly("1,235", "12.3", "1.23");
  }

  private static ComparisonReport report(
      List<RowResult> results, List<Ratio> ratios, List<String> notes) {
    return new ComparisonReport(
        new TreeMap<>(Map.of("ordinal", "of this build", "etcd", "3.5.16")),
        CONDITIONS,
        results,
        ratios,
        Map.of("ordinal", new ComparisonReport.Ending(300L << 20, new Findings(12, 5.25))),
        notes);
  }
}
