package dev.ordinal.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.server.health.Stall;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  private static final Ballot BALLOT = new Ballot(1, 4, 2);

  @Test
  void aReplicaThatKnowsNoLeaderIsNotReady() {
    assertThat(Readiness.of(view(0, 10, 10), 10, null, null))
        .isEqualTo(new Readiness(false, "no leader is known"));
  }

  @Test
  void aReplicaIsReadyWhileItIsNoFurtherBehindThanLoadMakesIt() {
    long heard = 5 + Readiness.LAG_SLOTS_MAX;
    assertThat(Readiness.of(view(2, 5, heard), 5, null, null))
        .isEqualTo(new Readiness(true, "ready; node 2 leads"));
    assertThat(Readiness.of(view(2, 5, heard), 4, null, null))
        .isEqualTo(
            new Readiness(
                false, "1001 slots behind node 2, which leads; at most 1000 are allowed"));
  }

  /** Decided here, but the state machine has not come that far. */
  @Test
  void whatIsNotAppliedCountsAsMissing() {
    assertThat(Readiness.of(view(2, 2_000, 2_000), 500, null, null).ready()).isFalse();
  }

  @Test
  void aRefusalExplainsAMissingLeaderAndNothingElse() {
    assertThat(Readiness.of(view(0, 10, 10), 10, "refused", null))
        .isEqualTo(new Readiness(false, "refused"));
    assertThat(Readiness.of(view(2, 10, 10), 10, "refused", null).ready()).isTrue();
  }

  @Test
  void aStalledReplicaIsNotReadyHoweverFewSlotsItLacks() {
    assertThat(Readiness.of(view(2, 10, 11), 10, null, new Stall(false, "its disk hangs")))
        .isEqualTo(new Readiness(false, "stalled: its disk hangs"));
  }

  private static ReplicaView view(int leader, long decided, long heard) {
    return new ReplicaView(
        ReplicaView.Role.FOLLOWER,
        leader,
        Configuration.ofMajorities(1, List.of(1, 2, 3)),
        BALLOT,
        BALLOT,
        decided,
        decided,
        heard,
        heard,
        heard,
        0,
        0,
        List.of(),
        List.of());
  }
}
