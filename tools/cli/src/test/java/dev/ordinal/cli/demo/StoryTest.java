package dev.ordinal.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.SchedulerReport;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class StoryTest {
  private static final int COLUMNS = 80;

  @Test
  void whatCameOfItIsFourLines() {
    String ending = Story.ending(report(7_845, 307, 1_583));
    assertThat(ending.lines())
        .containsExactly(
            "2 schedulers placed 7,845 tasks in 2.5 s, without a single lock.",
            "Setting up the store took another 3.1 s, and the election 0.4 s.",
            "The store refused 1,583 placements, and no node was ever overbooked.",
            "307 tasks wait for a node. The scarcest resource is GPU, with 96% in use.");
  }

  @Test
  void theShortageIsOfSomethingThatWaitingTasksAskFor() {
    List<NodeShape> nodes = List.of(new NodeShape(100, 100, 0, ""));
    List<ResourceRequest> placed = List.of(new ResourceRequest(60, 90, 0, 0, List.of()));

    assertThat(Shortage.of(nodes, placed, placed)).contains(new Shortage("memory", 90));
    assertThat(Shortage.of(nodes, placed, List.of(new ResourceRequest(50, 0, 0, 0, List.of()))))
        .contains(new Shortage("CPU", 60));
    assertThat(Shortage.of(nodes, placed, List.of())).isEmpty();
  }

  @Test
  void theLongestPauseAfterTheKillIsTheElectionAndNoPartOfPlacing() {
    Iterator<Long> seconds = List.of(10L, 13L, 18L, 19L, 21L, 22L, 32L, 33L).iterator();
    Timeline timeline = new Timeline(() -> TimeUnit.SECONDS.toNanos(seconds.next()));

    timeline.beginPlacing();
    timeline.committed();
    timeline.leaderKilled();
    timeline.committed();
    timeline.committed();
    timeline.committed();
    timeline.onPreempting();
    timeline.committed();
    timeline.endPlacing();

    assertThat(timeline.parts()).isEqualTo(new Timeline.Parts(3, 2, 18));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--tasks=5 | batch 25, alternatives 3",
        "--batch=1 | batch 1, alternatives 1",
        "--alternatives=2 | batch 1, alternatives 2"
      })
  void theStoryUsesBatchesAndAlternativesUnlessOneOfThemIsGiven(String option, String used) {
    DemoOptions options = new DemoOptions();

    options.preferBatches(
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(option));

    assertThat(options.description()).endsWith(used);
  }

  @ParameterizedTest
  @CsvSource({
    "--qos, --qos",
    "--policy=least-fragmented, --policy least-fragmented",
    "--policy=best-fit, ''",
    "--detection=node, ''"
  })
  void onlySomeOptionsNeedTheEngine(String option, String named) {
    DemoOptions options = new DemoOptions();
    var _ = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(option);

    assertThat(options.needingEngine().orElse("")).isEqualTo(named);
  }

  @Test
  void oneOfSomethingReadsRightToo() {
    assertThat(Story.ending(report(1, 1, 1)))
        .contains("placed 1 task in", "refused 1 placement,", "1 task waits for");
    assertThat(Story.ending(report(5, 0, 0))).endsWith("Every task was placed.");
  }

  @Test
  void theLargestOpeningFitsATerminal() {
    assertThat(Story.opening(10_000_000, 1_000_000, 64, 7).lines())
        .allMatch(line -> line.length() <= COLUMNS);
  }

  @Test
  void aResultThatIsNotVerifiedSaysWhy() {
    DemoReport broken = report(1, 0, 0, List.of("node n1 is over its capacity"));
    assertThat(Story.ending(broken)).startsWith("NOT VERIFIED:").endsWith("over its capacity");
  }

  private static DemoReport report(long placed, long waiting, long conflicts) {
    return report(placed, waiting, conflicts, List.of());
  }

  private static DemoReport report(long placed, long waiting, long conflicts, List<String> faults) {
    SchedulerReport.Latency latency = new SchedulerReport.Latency(1, 2, 3);
    DemoReport.Scheduler scheduler =
        new DemoReport.Scheduler(
            "scheduler-1",
            placed,
            waiting,
            placed,
            Map.of(),
            new SchedulerReport.Transactions(placed, 0, 0, 0, 0),
            latency,
            List.of());
    return new DemoReport(
        placed,
        waiting,
        new Shortage("GPU", 96),
        placed + conflicts,
        conflicts,
        Map.of(),
        1,
        placed,
        Map.of(),
        faults.isEmpty(),
        faults,
        9.4,
        3.1,
        0.4,
        2.5,
        latency,
        List.of(scheduler, scheduler),
        List.of(),
        List.of());
  }
}
