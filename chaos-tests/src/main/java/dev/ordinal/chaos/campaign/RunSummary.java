package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.Check;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.Told;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The figures of a run.
 *
 * @param scenario the arguments that repeat the run
 * @param date when it ended, as text
 * @param version of the checkout
 * @param seconds the time during which clients ran
 * @param strikes how often each fault was injected
 * @param complaints the errors found; empty if there are none
 * @param checks one for each guarantee
 */
public record RunSummary(
    String scenario,
    String date,
    String version,
    long seconds,
    long committed,
    long refused,
    long unknown,
    long read,
    long notified,
    Map<String, Long> strikes,
    List<String> complaints,
    Verdict verdict,
    List<Check> checks) {
  public RunSummary {
    strikes = Map.copyOf(strikes);
    complaints = List.copyOf(complaints);
    checks = List.copyOf(checks);
  }

  static RunSummary of(RunResult result, String date, String version) {
    History history = result.history();
    List<Episode> episodes = result.episodes();
    return new RunSummary(
        result.scenario().toString(),
        date,
        version,
        result.nanos() / 1_000_000_000,
        history.count(Told.Committed.class),
        history.count(Told.Refused.class) + history.count(Told.Dropped.class),
        history.count(Told.Unknown.class),
        history.reads().size(),
        history.recordsHeard(),
        episodes.stream()
            .collect(Collectors.groupingBy(Episode::fault, TreeMap::new, Collectors.counting())),
        result.complaints(),
        result.verdict(),
        result.checks());
  }

  /** Also gives the field {@code sound} of the JSON form. */
  public boolean isSound() {
    return verdict == Verdict.PASSED;
  }
}
