package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.history.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The summary of many runs, in Markdown. */
final class CampaignText {
  private CampaignText() {}

  /** {@code faults}: the possible faults, in the order of the table. */
  static String of(List<RunSummary> runs, List<Fault> faults) {
    StringBuilder text = new StringBuilder("# Runs under faults\n\n");
    List<RunSummary> wrong = runs.stream().filter(run -> !run.isSound()).toList();
    text.append(
        ("%s; %.1f hours."
                + " %,d transactions committed, %,d refused, %,d without an answer; %,d reads.%n")
            .formatted(
                Verdict.tally(runs.stream().map(RunSummary::verdict).toList()),
                sum(runs, RunSummary::seconds) / 3600.0,
                sum(runs, RunSummary::committed),
                sum(runs, RunSummary::refused),
                sum(runs, RunSummary::unknown),
                sum(runs, RunSummary::read)));
    text.append('\n').append(new CheckTable(totals(runs)).markdown());
    text.append("\n| fault | description | injected | runs |\n|---|---|---|---|\n");
    for (Fault fault : faults) {
      text.append(
          "| `%s` | %s | %d | %d |%n"
              .formatted(
                  fault.name(),
                  fault.description(),
                  sum(runs, run -> run.strikes().getOrDefault(fault.name(), 0L)),
                  runs.stream().filter(run -> run.strikes().containsKey(fault.name())).count()));
    }
    for (RunSummary run : wrong) {
      text.append("%n`./ordinal chaos %s` (%s):%n%n".formatted(run.scenario(), run.version()));
      run.complaints().forEach(complaint -> text.append("- ").append(complaint).append('\n'));
    }
    return text.toString();
  }

  private static List<Check> totals(List<RunSummary> runs) {
    Map<String, Check> byGuarantee = new LinkedHashMap<>();
    for (RunSummary run : runs) {
      run.checks().forEach(check -> byGuarantee.merge(check.guarantee(), check, Check::plus));
    }
    return List.copyOf(byGuarantee.values());
  }

  private static long sum(List<RunSummary> runs, ToLongFunction<RunSummary> figure) {
    return runs.stream().mapToLong(figure).sum();
  }
}
