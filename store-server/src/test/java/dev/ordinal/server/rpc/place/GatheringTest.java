package dev.ordinal.server.rpc.place;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GatheringTest {
  private final Gathering gathering = new Gathering();
  private long now;

  /** Returns whether the next round is held. */
  private boolean round(long millis, int arrived, int answered) {
    gathering.planned(now);
    gathering.arrive(arrived);
    now += millis;
    gathering.answered(answered, now);
    return gathering.holds(now);
  }

  /** Returns whether the round was held, in vain. */
  private boolean roundOfCallersThatLeave() {
    boolean isHeld = round(2, 4, 4);
    now += 10;
    assertThat(gathering.holds(now)).isFalse();
    return isHeld;
  }

  @Test
  void twoGroupsOfCallersBecomeOne() {
    assertThat(round(2, 7, 9)).isTrue();
    gathering.arrive(8);
    assertThat(gathering.holds(now)).isTrue();
    gathering.arrive(1);
    assertThat(gathering.holds(now)).isFalse();
  }

  @Test
  void aLoneCallerALargeRoundAndARoundWithoutAnswersAreNotHeld() {
    assertThat(round(2, 0, 1)).isFalse();
    assertThat(round(2, 100, 100)).isFalse();
    assertThat(round(2, 5, 0)).isFalse();
  }

  @Test
  void aSlowRoundHoldsTheNextForFiveMillisecondsAtMost() {
    assertThat(round(1_000, 4, 4)).isTrue();
    assertThat(gathering.until()).isEqualTo(now + 5);
    assertThat(gathering.holds(now + 5)).isFalse();
  }

  @Test
  void callersThatDoNotReturnAreHardlyWaitedForButLaterOnesAre() {
    int held = 0;
    for (int i = 0; i < 2_000; i++) {
      held += roundOfCallersThatLeave() ? 1 : 0;
    }
    assertThat(held).isBetween(5, 20);

    held = 0;
    for (int i = 0; i < 1_000; i++) {
      held += round(2, 4, 4) ? 1 : 0;
      gathering.arrive(4);
      assertThat(gathering.holds(now)).isFalse();
    }
    assertThat(held).isGreaterThan(700);
  }
}
