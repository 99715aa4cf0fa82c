package dev.ordinal.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.PendingTimers;
import dev.ordinal.journal.transaction.Command;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When a leader ticks, and what it counts. */
final class StopwatchTest {
  private static final long LOOK_MILLIS = 100;

  private final Stopwatch stopwatch =
      new Stopwatch(
          new Pace(Duration.ofMillis(LOOK_MILLIS), Duration.ofSeconds(1), Duration.ofSeconds(5)),
          0);
  private long now;
  private long mark = 7;
  private long order = 1;
  private long clock = 40;
  private PendingTimers timers = new PendingTimers(Long.MAX_VALUE, 0);
  private Retention retention = Retention.initial(new RetentionPolicy(0, 0, 0));

  @Test
  void whatIsCommittedIsFollowedByATickWithinASecond() {
    lookFor(1000);
    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  @Test
  void idleTimeBeyondOneTickIsNotCountedAgainstLaterLeases() {
    lookFor(1000);
    count(poll());
    while (now < 2 * Command.Tick.ELAPSED_MILLIS_MAX) {
      sleep();
      assertThat(poll()).isNull();
    }
    order++;
    count(poll());
    order++;
    lookFor(900);
    assertThat(poll()).isEqualTo(new Command.Tick(9, 1000, 0));
  }

  @Test
  void aStoreWithoutCommitsGoesQuiet() {
    lookFor(1000);
    count(poll());
    lookFor(60_000);

    order++;
    assertThat(poll()).isEqualTo(new Command.Tick(8, 60_100, 0));
  }

  /** A restart loses what was measured and not proposed. */
  @Test
  void aDistantDeadlineKeepsAnIdleStoreTicking() {
    order = 0;
    timers = new PendingTimers(clock + 3_600_000, 0);
    lookFor(1000);
    count(poll());
    lookFor(900);
    assertThat(poll()).isEqualTo(new Command.Tick(8, 1000, 0));
  }

  @Test
  void aHoldWithALeaseKeepsAnIdleStoreTickingUntilItEnds() {
    order = 0;
    retention = retention.holding(new Hold("backup", 0, clock + 1000));
    lookFor(1000);
    count(poll());
    lookFor(60_000);
  }

  @Test
  void thePastOfAnIdleStoreAgesUntilTheFloorHasPassedIt() {
    retention = Retention.initial(RetentionPolicy.STANDARD);
    lookFor(1000);
    count(poll());
    lookFor(59_900);
    count(poll());
    retention = retention.movedTo(order, order);
    lookFor(120_000);
  }

  @Test
  void whatEndsIsFollowedByATickAtOnce() {
    order = 0;
    timers = new PendingTimers(clock + 300, 0);
    lookFor(300);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 300, 5000));
  }

  @Test
  void whatWasRenewedIsSettledWithinASecond() {
    order = 0;
    timers = new PendingTimers(Long.MAX_VALUE, 1);
    lookFor(1000);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  @Test
  void muchThatWasRenewedIsSettledInPortions() {
    timers = new PendingTimers(Long.MAX_VALUE, 256);
    lookFor(100);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 100, 5000));
  }

  @Test
  void onlyTheFirstTickOfALeadershipGrantsGrace() {
    lookFor(1000);
    count(poll());
    order++;
    lookFor(900);

    assertThat(poll()).isEqualTo(new Command.Tick(8, 1000, 0));
  }

  /** Nobody could be heard meanwhile. */
  @Test
  void aPauseOfTheProcessHardlyCounts() {
    lookFor(500);
    now += 60_000;
    assertThat(poll()).isNull();
    lookFor(200);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  @Test
  void aRestingLeaderSleepsUntilItsNextTickAndCountsThatTime() {
    timers = new PendingTimers(clock + 10_000, 0);
    lookFor(1000);
    count(poll());
    lookFor(200);
    assertThat(sleep()).isEqualTo(800);

    assertThat(poll()).isEqualTo(new Command.Tick(8, 1000, 0));
    assertThat(sleep()).isEqualTo(1000);
  }

  @Test
  void aPauseOfARestingLeaderCountsLittleMoreThanItsSleep() {
    timers = new PendingTimers(clock + 10_000, 0);
    lookFor(1000);
    count(poll());
    assertThat(sleep()).isEqualTo(1000);
    now += 60_000;

    assertThat(poll()).isEqualTo(new Command.Tick(8, 1200, 0));
  }

  @Test
  void aNewLeadershipARenewalANearDeadlineAndACommitEachEndTheRest() {
    order = 0;
    assertThat(sleep()).isEqualTo(LOOK_MILLIS);
    timers = new PendingTimers(clock + 10_000, 0);
    lookFor(1000);
    assertThat(sleep()).isEqualTo(LOOK_MILLIS);
    count(poll());
    assertThat(sleep()).isEqualTo(1000);

    timers = new PendingTimers(Long.MAX_VALUE, 1);
    assertThat(sleep()).isEqualTo(LOOK_MILLIS);
    timers = new PendingTimers(clock + 2_999, 0);
    assertThat(sleep()).isEqualTo(LOOK_MILLIS);
    timers = new PendingTimers(Long.MAX_VALUE, 0);
    order++;
    assertThat(sleep()).isEqualTo(LOOK_MILLIS);
  }

  @Test
  void oneTickWaitsForTheOtherAndMeasuringGoesOn() {
    lookFor(1000);
    Command.Tick tick = poll();
    lookFor(2000);
    count(tick);

    order++;
    assertThat(poll()).isEqualTo(new Command.Tick(8, 2100, 0));
  }

  @Test
  void aBarrierInBetweenStartsAnew() {
    lookFor(900);
    mark = 9;
    lookFor(1000);

    assertThat(poll()).isEqualTo(new Command.Tick(9, 1000, 5000));
  }

  /** What is read may be older than what was counted. */
  @Test
  void anOlderMarkIsNoNews() {
    lookFor(1000);
    count(poll());
    mark = 7;
    order++;
    lookFor(900);

    assertThat(poll()).isEqualTo(new Command.Tick(8, 1000, 0));
  }

  @Test
  void whoDoesNotLeadMeasuresNothing() {
    lookFor(900);
    now += LOOK_MILLIS;
    assertThat(stopwatch.poll(nanos(), false, situation())).isNull();
    lookFor(1000);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  @Test
  void afterATickOfUnknownFateMeasuringStartsAnew() {
    lookFor(1000);
    assertThat(poll()).isNotNull();
    stopwatch.stop();
    lookFor(1000);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  @Test
  void aTickThatFoundNoRoomIsProposedAgainWithAllThatWasMeasured() {
    lookFor(1000);
    assertThat(poll()).isNotNull();
    stopwatch.refused(new RequestAnswer.Overloaded(1));

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1100, 5000));
  }

  @Test
  void whoIsToldThatItDoesNotLeadMeasuresAnew() {
    lookFor(1000);
    assertThat(poll()).isNotNull();
    stopwatch.refused(new RequestAnswer.NotLeader(2));
    lookFor(1000);

    assertThat(poll()).isEqualTo(new Command.Tick(7, 1000, 5000));
  }

  /** Lets the next poll come as planned, and returns the milliseconds until then. */
  private long sleep() {
    long millis = stopwatch.planSleep(situation()).toMillis();
    now += millis - LOOK_MILLIS;
    return millis;
  }

  private void lookFor(long millis) {
    for (long i = 0; i < millis; i += LOOK_MILLIS) {
      assertThat(poll()).isNull();
    }
  }

  private Command.@Nullable Tick poll() {
    now += LOOK_MILLIS;
    return stopwatch.poll(nanos(), true, situation());
  }

  private ClockState situation() {
    return new ClockState(new Clock(clock, mark, 0), order, timers, retention);
  }

  private long nanos() {
    return Duration.ofMillis(now).toNanos();
  }

  /** The tick is applied, one slot after its mark. */
  private void count(Command.@Nullable Tick tick) {
    Objects.requireNonNull(tick);
    mark++;
    clock += tick.elapsedMillis();
    stopwatch.counted(mark, order);
  }
}
