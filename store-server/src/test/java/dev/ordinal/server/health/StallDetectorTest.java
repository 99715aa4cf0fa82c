package dev.ordinal.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private static final int STEP_MILLIS = 200;

  private Set<String> working = Set.of();
  private boolean leads;
  private int leader = 2;
  private long logged;
  private long decided;
  private long applied;
  private long turns;
  private boolean isBlocked;
  private final StallDetector detector = new StallDetector(sample(), Duration.ofSeconds(1));
  private final List<Stall> stalls = new ArrayList<>();
  private Health health = Health.IDLE;

  @Test
  void anIdleReplicaIsNotStalled() {
    pass(60_000);
    assertThat(stalls).isEmpty();
    assertThat(health).isEqualTo(Health.IDLE);
  }

  @Test
  void anElectionIsNoStallButALongerLackOfALeaderIs() {
    leader = 0;
    assertThat(pass(1_800)).isNull();
    assertThat(pass(200)).isEqualTo(new Stall(true, "it has had no leader for 2 s"));
    leader = 3;
    assertThat(pass(200)).isNull();
  }

  @Test
  void oneSlotThatStaysUnappliedIsAStall() {
    decided = 1;
    assertThat(pass(2_000)).isNull();
    assertThat(pass(200)).returns(false, Stall::lacksLeader);
    assertThat(stalls.getLast().why()).contains("slot 1, which was decided 2 s ago");
    assertThat(health.unapplied()).isEqualTo(Duration.ofSeconds(2));
    applied = 1;
    assertThat(pass(200)).isNull();
  }

  @Test
  void workOnALongSlotIsNoStallAndDoesNotAgeTheSlotsBehindIt() {
    decided = 10;
    working = Set.of(StallDetector.APPLY);
    pass(30_000);
    assertThat(detector.isApplying()).isTrue();
    assertThat(health.unapplied()).isGreaterThan(Duration.ofSeconds(29));
    load(10, 0, 1);
    assertThat(stalls).isEmpty();
  }

  @Test
  void aDiskThatHangsWithinALongSlotIsNoticedAsSoonAsEver() {
    decided = 1;
    working = Set.of(StallDetector.APPLY);
    pass(10_000);
    working = Set.of();
    assertThat(pass(2_000)).isNotNull();
    assertThat(detector.isApplying()).isFalse();
  }

  @Test
  void aBusyFollowerThatFallsBehindOverManySlotsIsStalled() {
    working = Set.of(StallDetector.APPLY);
    load(50, 2, 1);
    assertThat(stalls).isNotEmpty();
  }

  @Test
  void aFollowerThatNeedsTwiceAsLongForEachLongSlotIsStalled() {
    working = Set.of(StallDetector.APPLY);
    for (int slot = 0; slot < 20; slot++) {
      decided += 2;
      applied++;
      pass(1_000);
    }
    assertThat(stalls).isNotEmpty();
  }

  @Test
  void workThatNeverEndsIsAStall() {
    decided = 1;
    isBlocked = true;
    working = Set.of(StallDetector.APPLY, "consensus");
    assertThat(pass(59_000)).isNull();
    assertThat(pass(5_000)).isNotNull();
    assertThat(detector.isApplying()).isFalse();
  }

  @Test
  void aBlockedThreadIsAStallThoughItsLastViewLooksHealthy() {
    pass(200);
    isBlocked = true;
    assertThat(pass(2_800)).isNull();
    pass(200);
    assertThat(stalls.getLast().why()).contains("consensus thread has been blocked for 3 s");
  }

  @Test
  void aPauseOfTheWholeProcessIsNoStall() {
    pass(200);
    assertThat(detector.next(sample(), Duration.ofMinutes(1)).stall()).isNull();
  }

  @Test
  void aFollowerThatAppliesButFallsFurtherBehindIsStalledUntilItHasCaughtUp() {
    load(30, 2, 1);
    assertThat(stalls).isEmpty();
    load(20, 2, 1);
    assertThat(health.stall()).isNotNull();
    load(15, 2, 4);
    assertThat(health.unapplied()).isLessThan(Duration.ofSeconds(2));
    assertThat(health.stall()).isNotNull();
    load(10, 2, 4);
    assertThat(health.stall()).isNull();
  }

  @Test
  void anOverloadedLeaderIsStalledOnlyIfItStopsApplying() {
    leads = true;
    load(100, 2, 1);
    assertThat(stalls).isEmpty();
    assertThat(pass(2_000)).isNotNull();
  }

  @Test
  void aStoreWhoseDisksAllBecomeSlowIsNotStalledEvenInAnElection() {
    load(10, 1, 1);
    for (int i = 0; i < 10; i++) {
      commit(2_000, 6_000);
    }
    leader = 0;
    pass(8_000);
    assertThat(stalls).isEmpty();
  }

  @Test
  void aDiskThatIsSlowerThanTheMajorityStallsAndSoDoesOneThatHangsOnASlowStore() {
    commit(0, 3_000);
    assertThat(stalls).isNotEmpty();
    commit(2_000, 0);
    decided++;
    assertThat(pass(10_000)).isNotNull();
  }

  @Test
  void thePatienceShrinksWhenTheDisksAreFastAgain() {
    commit(2_000, 0);
    assertThat(health.patience()).isGreaterThan(Duration.ofSeconds(8));
    load(25, 1, 1);
    decided++;
    assertThat(pass(2_400)).isNotNull();
  }

  @Test
  void anEntryThatHasWaitedForAnElectionAddsNoPatience() {
    logged = 1;
    pass(1_000);
    leader = 0;
    pass(1_000);
    leader = 3;
    pass(200);
    assertThat(health.undecided()).isEqualTo(Duration.ofSeconds(2));
    decided = 1;
    assertThat(pass(2_200)).isNotNull();
    assertThat(health.undecided()).isZero();
  }

  @Test
  void aReplacedTailIsNoLongerUndecided() {
    logged = 5;
    pass(1_000);
    logged = 0;
    pass(200);
    assertThat(health.undecided()).isZero();
  }

  @Test
  void theAgeKeepsGrowingAfterHoursOfLag() {
    load(50_001, 1, 0);
    assertThat(health.unapplied()).isEqualTo(Duration.ofSeconds(10_000));
  }

  private void commit(int decideMillis, int applyMillis) {
    logged++;
    pass(decideMillis);
    decided++;
    pass(applyMillis);
    applied++;
    pass(STEP_MILLIS);
  }

  private void load(int steps, int decidedEach, int appliedEach) {
    for (int i = 0; i < steps; i++) {
      decided += decidedEach;
      logged = decided;
      applied = Math.min(decided, applied + appliedEach);
      pass(STEP_MILLIS);
    }
  }

  private @Nullable Stall pass(int millis) {
    for (int i = 0; i < millis / STEP_MILLIS; i++) {
      turns += isBlocked ? 0 : 1;
      health = detector.next(sample(), Duration.ofMillis(STEP_MILLIS));
      if (health.stall() != null) {
        stalls.add(health.stall());
      }
    }
    return health.stall();
  }

  private StallDetector.Sample sample() {
    return new StallDetector.Sample(
        leads, leader, logged, decided, applied, Map.of("consensus", turns), working);
  }
}
