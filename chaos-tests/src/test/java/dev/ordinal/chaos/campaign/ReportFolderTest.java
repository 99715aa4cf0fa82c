package dev.ordinal.chaos.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.PlacerHistory;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.RegisterJudge;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportFolderTest {
  private static final long BEGAN = 5_000_000_000L;
  private static final long SECOND = 1_000_000_000L;

  private static final List<Fault> FAULTS = List.of(Faults.ofProcesses().named("kill-leader"));

  @TempDir private Path folder;

  @Test
  void aCampaignGoesOnWhereItWasLeft() throws IOException {
    Path _ = new ReportFolder(folder, FAULTS).add(run(1, List.of()), "today", "v1", List.of());
    ReportFolder again = new ReportFolder(folder, FAULTS);
    assertThat(again.strikes()).containsExactly(Map.entry("kill-leader", 1L));

    Path _ = again.add(run(2, List.of("a read was stale")), "today", "v1", List.of());

    assertThat(folder.resolve("summary.md"))
        .content()
        .contains("Runs: 1 passed, 1 failed, 0 unclear")
        .contains("| `kill-leader` | the leader's process is killed | 2 | 2 |")
        .contains("./ordinal chaos --seed 2 --nodes 3 --clients 4 --seconds 5 --faults kill-leader")
        .contains("- a read was stale");
  }

  @Test
  void theSummaryAddsUpWhatEachCheckerHasExamined() throws IOException {
    Path _ = new ReportFolder(folder, FAULTS).add(run(1, List.of()), "today", "v1", List.of());
    Path _ =
        new ReportFolder(folder, FAULTS)
            .add(run(2, List.of("digests differ")), "today", "v1", List.of());

    assertThat(folder.resolve("summary.md"))
        .content()
        .contains("| a majority keeps committing | ChaosRun | 2 faults | held |")
        .contains("| all replicas hold the same data | Agreement | 6 replicas | FAILED (1) |")
        .as("these runs have no journal")
        .contains("| every refusal has a cause | JournalJudge | 0 refusals | not checked |");
  }

  @Test
  void anUnclearRunIsNoFailureUnlessItFoundAnError() throws IOException {
    ReportFolder reports = new ReportFolder(folder, FAULTS);
    List<String> late = List.of("overloaded");

    Path page = reports.add(run(1, List.of(), late), "today", "v1", List.of());
    Path _ = reports.add(run(2, List.of("digests differ"), late), "today", "v1", List.of());

    assertThat(page).content().contains("\"verdict\":\"UNCLEAR\"");
    assertThat(folder.resolve("summary.md")).content().contains("0 passed, 1 failed, 1 unclear");
  }

  @Test
  void aRunThatBrokeOffForAnotherReasonSaysNothingAboutAvailability() {
    Findings findings = new Findings();
    findings.recoveredFromFault();
    findings.brokeOff(List.of("no space left"));

    assertThat(findings.violations()).containsExactly("no space left");
    assertThat(new CheckTable(findings.checks(history())).markdown())
        .contains("| a majority keeps committing | ChaosRun | 0 faults | not checked |");
  }

  @Test
  void thePlotsShowOnlyRealLatencies() {
    Timeline timeline = Timeline.of(run(1, List.of()));

    assertThat(timeline.committed()).containsExactly(0L, 4L);
    assertThat(timeline.p99().getLast()).isBetween(299.0, 301.0);
  }

  @Test
  void aPageHasAllThatItShowsInItself() throws IOException {
    Path output = Files.writeString(folder.resolve("node-1.log"), "started </script>\n");

    Path page =
        new ReportFolder(folder, FAULTS).add(run(1, List.of()), "today", "v1", List.of(output));

    assertThat(page)
        .content()
        .contains("uPlot=")
        .contains("[\"all replicas hold the same data\",\"Agreement\",\"3 replicas\",\"held\"]")
        .contains("\"committed\":[0,4]")
        .contains("\"fault\":\"kill-leader\"")
        .contains("started \\u003c/script>")
        .doesNotContain("<script src", "<link");
  }

  /** A checker that knows compare-and-set needs those that failed, too. */
  @Test
  void aRefusedSwapOfARegisterIsExported() throws IOException {
    new ReportFolder(folder, FAULTS).export(run(3, List.of()));
    assertThat(folder.resolve("run-3.registers.jsonl"))
        .content()
        .contains("\"call\":\"swap\",\"expected\":\"a\",\"value\":\"b\",\"refused\":true");
  }

  private static RunResult run(long seed, List<String> disagreements) {
    return run(seed, disagreements, List.of());
  }

  private static RunResult run(long seed, List<String> disagreements, List<String> late) {
    Findings findings = new Findings();
    findings.recoveredFromFault();
    findings.comparedReplicas(3, disagreements);
    return new RunResult(
        new Scenario(seed, 3, 4, 5, FAULTS),
        BEGAN,
        SECOND,
        List.of(new Episode("kill-leader", "killed node 1", BEGAN, BEGAN + SECOND, true)),
        history(),
        findings.checks(history()),
        findings.violations(),
        late,
        List.of());
  }

  private static History history() {
    Span answered = new Span(1, BEGAN, BEGAN + SECOND * 3 / 10);
    Span lookedUpAfterTheRun = new Span(2, BEGAN, BEGAN + 100 * SECOND);
    Span ofKilledScheduler = new Span(3, BEGAN, BEGAN + SECOND * 9 / 10);
    return new History(
        List.of(
            put(answered), put(lookedUpAfterTheRun), put(ofKilledScheduler), refusedSwap(answered)),
        List.of(),
        List.of(),
        List.of(),
        0,
        Map.of(ofKilledScheduler.client(), ClientRole.KILLED_SCHEDULER),
        PlacerHistory.NONE);
  }

  private static SeenOperation put(Span span) {
    List<SeenChange> changes = List.of(new SeenChange.Put("key", "text"));
    SeenTransaction transaction =
        new SeenTransaction("t" + span.client(), null, List.of(), changes);
    return new SeenOperation.Commit(
        span, transaction, List.of(), new Told.Committed(span.client()));
  }

  private static SeenOperation refusedSwap(Span span) {
    String register = RegisterJudge.REGISTERS + "x";
    return new SeenOperation.Commit(
        span,
        new SeenTransaction(
            "s",
            new Reading(1, List.of(Range.of(register))),
            List.of(),
            List.of(new SeenChange.Put(register, "b"))),
        List.of(new SeenRow(register, new SeenContent.Text("a"), 1)),
        new Told.Refused(2));
  }
}
