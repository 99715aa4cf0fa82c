package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.Check;
import dev.ordinal.chaos.history.History;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a run.
 *
 * @param beganNanos before all operations; by {@link System#nanoTime}, as all times of the run
 * @param nanos how long the clients ran
 * @param history the operations of the clients and their answers; without the journal if the store
 *     did not recover
 * @param checks one for each guarantee
 * @param wrong violated guarantees of the store
 * @param late failed waits on an overloaded machine, which say nothing about the store
 * @param idle faults without effect, so that the run does not test what it should
 */
public record RunResult(
    Scenario scenario,
    long beganNanos,
    long nanos,
    List<Episode> episodes,
    History history,
    List<Check> checks,
    List<String> wrong,
    List<String> late,
    List<String> idle) {
  public RunResult {
    episodes = List.copyOf(episodes);
    checks = List.copyOf(checks);
    wrong = List.copyOf(wrong);
    late = List.copyOf(late);
    idle = List.copyOf(idle);
  }

  public Verdict verdict() {
    if (!wrong.isEmpty() || !idle.isEmpty()) {
      return Verdict.FAILED;
    }
    return late.isEmpty() ? Verdict.PASSED : Verdict.UNCLEAR;
  }

  /** All errors and ineffective faults; empty if there are none. */
  public List<String> complaints() {
    return Stream.of(wrong, late, idle).flatMap(List::stream).toList();
  }
}
