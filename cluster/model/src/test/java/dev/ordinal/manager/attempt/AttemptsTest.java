package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Preemptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AttemptsTest {
  private static final AttemptEnd SUCCESS = new AttemptEnd(EndCause.PROGRAM, true, false, "");

  private static AttemptEnd end(EndCause cause) {
    return new AttemptEnd(cause, false, cause == EndCause.MACHINE, "why");
  }

  /** Returns all verdicts on work whose attempts always end like this. */
  private static List<Attempts.Verdict> verdicts(EndCause cause, int retries) {
    List<Attempts.Verdict> verdicts =
        new ArrayList<>(List.of(Attempts.NONE.after(end(cause), retries)));
    while (verdicts.getLast() instanceof Attempts.Retry(Attempts counted, _)) {
      verdicts.add(counted.after(end(cause), retries));
    }
    return verdicts;
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PREEMPTION")
  void failuresAndFaultsAreBounded(EndCause cause) {
    int expected = cause == EndCause.MACHINE ? Attempts.FAULTS_MAX : 4;

    List<Attempts.Verdict> verdicts = verdicts(cause, 3);

    assertThat(verdicts).hasSize(expected);
    assertThat(((Attempts.Failed) verdicts.getLast()).reason())
        .endsWith(expected + " times, most recently: why");
  }

  @Test
  void aPauseDoublesUpToFiveMinutes() {
    assertThat(verdicts(EndCause.PROGRAM, 11).subList(0, 11))
        .extracting(each -> ((Attempts.Retry) each).pause().toSeconds())
        .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L);
  }

  @Test
  void aPreemptionCostsNoPauseAndNoRetry() {
    assertThat(new Attempts(2, 0, 0).after(end(EndCause.PREEMPTION), 2))
        .isEqualTo(new Attempts.Retry(new Attempts(2, 0, 1), Duration.ZERO));
  }

  @Test
  void aGangSucceedsOnlyAsAWholeAndAMachineExcusesItsFailures() {
    AttemptEnd stoppedOnDeadMachine = new AttemptEnd(EndCause.PERSON, false, true, "stopped");

    assertThat(AttemptEnd.ofGang(List.of(SUCCESS, SUCCESS)).isSuccess()).isTrue();
    assertThat(AttemptEnd.ofGang(List.of(SUCCESS, end(EndCause.PERSON), end(EndCause.PROGRAM))))
        .isEqualTo(end(EndCause.PROGRAM));
    assertThat(AttemptEnd.ofGang(List.of(end(EndCause.PROGRAM), stoppedOnDeadMachine)).cause())
        .isEqualTo(EndCause.MACHINE);
    assertThat(AttemptEnd.ofGang(List.of(stoppedOnDeadMachine)).cause()).isEqualTo(EndCause.PERSON);
  }

  @Test
  void endlessPreemptionsSlowDownAndFailNothing() {
    assertThat(new Attempts(0, 0, 5_000).after(end(EndCause.PREEMPTION), 0))
        .isEqualTo(new Attempts.Retry(new Attempts(0, 0, 5_001), Duration.ofSeconds(10)));
  }

  @Test
  void aSuspensionCountsForNothing() {
    Attempts before = new Attempts(1, 2, 5_000);
    String reason = Preemptor.suspending(Entitlement.OF_JOB).reason();

    assertThat(before.after(new AttemptEnd(EndCause.PREEMPTION, false, false, reason), 1))
        .isEqualTo(new Attempts.Retry(before, Duration.ZERO));
  }
}
