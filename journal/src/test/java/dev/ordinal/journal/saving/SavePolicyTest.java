package dev.ordinal.journal.saving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.saving.SavePolicy.Dirty;
import dev.ordinal.journal.saving.SavePolicy.Trigger;
import dev.ordinal.journal.saving.SavePolicy.Unflushed;
import dev.ordinal.journal.saving.SavePolicy.Unsaved;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.ReplayRules;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SavePolicyTest {
  private static final SavePolicy POLICY = new SavePolicy(1200);
  private static final long SECOND = 1_000_000_000;

  /**
   * One letter for each trigger: Nothing, Save or Checkpoint. The order is timer, command bytes,
   * backpressure, garbage collection, listing, flush, drain.
   */
  private static String actions(long slots, long deltaBytes, Dirty dirty) {
    return Arrays.stream(Trigger.values())
        .map(trigger -> POLICY.next(trigger, new Unsaved(slots, deltaBytes, dirty)))
        .map(action -> action.name().substring(0, 1))
        .collect(Collectors.joining(" "));
  }

  private static Dirty dirty(long orders, long keyBytes, long tombstones) {
    return new Dirty(orders, keyBytes, tombstones, false, false);
  }

  @Test
  void eachTriggerWritesWhatItNeeds() {
    assertThat(actions(0, 0, dirty(0, 0, 0))).as("idle").isEqualTo("N N N N N N N");
    assertThat(actions(1, 10, dirty(0, 0, 0))).as("no commits").isEqualTo("N S S S S S S");
    assertThat(actions(0, 0, dirty(1, 10, 0))).as("saved").isEqualTo("N N N N N N C");
    assertThat(actions(1, 299, dirty(1, 1199, 1999))).as("small").isEqualTo("N S S S S S C");
    assertThat(actions(1, 300, dirty(1, 10, 0))).as("large delta").isEqualTo("S S S S S S C");
    assertThat(actions(1, 10, dirty(1, 1200, 0))).as("many keys").isEqualTo("C C C C S C C");
    assertThat(actions(1, 10, dirty(1, 10, 2000))).as("tombstones").isEqualTo("C C C C S C C");
  }

  @Test
  void onlyALargeCheckpointWritesPagesAndOnlyOnceAllReplicasCanReadThem() {
    assertThat(POLICY.writesPages(new ReplayRules(FeatureLevel.V0_8), 150)).isTrue();
    assertThat(POLICY.writesPages(new ReplayRules(FeatureLevel.V0_8), 149)).isFalse();
    assertThat(POLICY.writesPages(new ReplayRules(FeatureLevel.V0_7), 1_200)).isFalse();
  }

  @Test
  void aFlushCheckpointsIfNothingElseDidSinceTheLastOne() {
    assertThat(actions(1, 10, new Dirty(1, 10, 0, false, true))).isEqualTo("N S S S S C C");
    assertThat(actions(0, 0, new Dirty(0, 0, 0, false, true))).isEqualTo("N N N N N N N");
  }

  @Test
  void aFullGenerationEndsEvenWithoutNewCommits() {
    assertThat(actions(0, 0, new Dirty(0, 0, 0, true, false))).isEqualTo("C C C C N C C");
  }

  private static boolean flushes(long changes, long bytes, long applyNanos, long ageNanos) {
    Unflushed unflushed = new Unflushed(changes, bytes, applyNanos, ageNanos, false);
    return SavePolicy.isFlushDue(unflushed, 100, Duration.ofSeconds(30));
  }

  @Test
  void aFlushIsDueAtTheFirstLimit() {
    assertThat(flushes(0, 0, 0, 99 * SECOND)).as("idle").isFalse();
    assertThat(flushes(1, 99, 4 * SECOND - 1, 30 * SECOND - 1)).as("small").isFalse();
    assertThat(flushes(1, 100, 0, 0)).as("many bytes").isTrue();
    assertThat(flushes(1, 1, 4 * SECOND, 0)).as("slow to replay").isTrue();
    assertThat(flushes(1, 0, 0, 30 * SECOND)).as("old").isTrue();
  }

  @Test
  void aNewFeatureLevelIsFlushedAtOnce() {
    Unflushed raised = new Unflushed(0, 0, 0, 0, true);

    assertThat(SavePolicy.isFlushDue(raised, 100, Duration.ofSeconds(30))).isTrue();
  }

  @Test
  void twoMebibytesOfCommandsStartASave() {
    assertThat(SavePolicy.isSaveDue((2 << 20) - 1)).isFalse();
    assertThat(SavePolicy.isSaveDue(2 << 20)).isTrue();
  }

  @Test
  void applyingWaitsBeyondThreeCheckpoints() {
    assertThat(POLICY.needsBackpressure(3600)).isFalse();
    assertThat(POLICY.needsBackpressure(3601)).isTrue();
  }
}
