package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.system.BenchRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlacementPlotTest {
  @Test
  void bothPoliciesShareTheScaleAndTheSingleSchedulerAndAFailedResultHasNoPoint() {
    String plot =
        PlacementPlot.of(
            List.of(
                Results.result(BenchRow.PUT, "ordinal", 90_000, 1),
                Results.result(BenchRow.POOLS_1, "ordinal", 2_000, 1),
                Results.onOwnNodes(BenchRow.POOLS_16, "ordinal", 4_000),
                Results.result(BenchRow.POOLS_16, "ordinal", 3_000, 1),
                Results.result(BenchRow.PLACEMENTS_256, "etcd", 1_000, 1),
                Results.result(
                    BenchRow.PLACEMENTS_16, "rival", 9_000, 1, Map.of("overbooked", 1L))));

    assertThat(plot)
        .containsSubsequence(
            "own nodes first",
            "points='20.0,-120.0 160.0,-240.0'",
            "any node",
            "points='20.0,-120.0 160.0,-180.0'",
            "points='300.0,-60.0'",
            "ordinal, pools",
            "etcd")
        .doesNotContain("rival", "90,000");
  }

  @Test
  void singleTasksHaveTheirOwnPanelAndScaleAndValkeyIsMarked() {
    String plot =
        PlacementPlot.of(
            List.of(
                Results.result(BenchRow.SINGLE_16, "ordinal", 3_000, 1),
                Results.result(BenchRow.SINGLE_16, "valkey", 6_000, 1),
                Results.result(BenchRow.POOLS_16, "ordinal", 20_000, 1),
                Results.result(BenchRow.PLACEMENTS_16, "postgresql", 40_000, 1),
                Results.result(BenchRow.LONG_LIVED, "ordinal", 12_345, 1)));

    assertThat(plot)
        .containsSubsequence(
            "Batches",
            "points='160.0,-120.0'",
            "points='160.0,-240.0'",
            "One task in a commit",
            "points='160.0,-120.0'",
            "points='160.0,-240.0'",
            "stroke-dasharray",
            "valkey, without consensus",
            "postgresql")
        .doesNotContain("12,345");
  }

  @Test
  void callersComeFirstInPanelsOfTheirOwnAlsoWhereAPeerWins() {
    String plot =
        PlacementPlot.of(
            List.of(
                Results.result(BenchRow.SINGLE_16, "ordinal", 3_000, 1),
                Results.result(BenchRow.PLACER_16, "ordinal", 3_000, 1),
                Results.result(BenchRow.PLACER_256, "ordinal", 6_000, 1),
                Results.result(BenchRow.PLACER_BATCHES, "ordinal", 20_000, 1),
                Results.result(BenchRow.PLACER_BATCHES, "postgresql", 40_000, 1)));

    assertThat(plot)
        .containsSubsequence(
            "Batches of calls",
            "points='160.0,-120.0'",
            "points='160.0,-240.0'",
            "One task a call",
            "callers in one process",
            "points='20.0,-120.0 300.0,-240.0'",
            "One task in a commit",
            "competing schedulers",
            "ordinal, placer");
  }

  @Test
  void aFailedRunLeavesTheLastPlot(@TempDir Path folder) {
    Path file = folder.resolve("plot.svg");
    RowResult good = Results.result(BenchRow.PLACEMENTS_16, "etcd", 1_000, 1);
    RowResult failed = Results.result(BenchRow.PLACEMENTS_16, "etcd", 0, 1, Map.of("lost", 1L));

    assertThat(PlacementPlot.write(List.of(good), file)).isEqualTo("the plot is in " + file);
    assertThat(PlacementPlot.write(List.of(failed), file)).endsWith("is not written");
    assertThat(file).content().contains("1,000");
  }
}
