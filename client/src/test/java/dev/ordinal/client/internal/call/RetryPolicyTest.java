package dev.ordinal.client.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.internal.call.RetryPolicy.Action;
import dev.ordinal.client.internal.call.RetryPolicy.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
  private static final String ASKED = "a:1";
  private static final CommitAnswer OVERLOADED = new CommitAnswer.Overloaded("busy", 70);
  private static final CommitAnswer NO_LEADER = new CommitAnswer.NotLeader("none", null, 50);
  private static final CommitAnswer LOST = new CommitAnswer.Lost("reset");
  private static final CommitAnswer UNDETERMINED = new CommitAnswer.Undetermined();
  private static final CommitAnswer SESSION_LOST = new CommitAnswer.SessionLost("expired");

  @Test
  void onlyACopyThatWasRefusedIsKnownNotToBeInTheLog() {
    assertThat(List.of(LOST, UNDETERMINED)).allMatch(RetryPolicy::mayBeInLog);
    assertThat(List.of(OVERLOADED, NO_LEADER, SESSION_LOST)).noneMatch(RetryPolicy::mayBeInLog);
  }

  @Test
  void aTransactionThatMayHaveHappenedIsResentOnlyInItsSession() {
    for (CommitAnswer answer : List.of(OVERLOADED, NO_LEADER, LOST, UNDETERMINED)) {
      assertThat(RetryPolicy.decide(answer, ASKED, true, true).action()).isEqualTo(Action.RESEND);
      assertThat(RetryPolicy.decide(answer, ASKED, false, true).action()).isEqualTo(Action.GIVE_UP);
    }
    assertThat(RetryPolicy.decide(SESSION_LOST, ASKED, true, true).action())
        .isEqualTo(Action.GIVE_UP);
  }

  @Test
  void aTransactionThatNeverEnteredTheLogIsAlwaysResent() {
    assertThat(RetryPolicy.decide(OVERLOADED, ASKED, false, false))
        .isEqualTo(new Decision(Action.RESEND, false, null, 70, "busy"));
    assertThat(RetryPolicy.decide(SESSION_LOST, ASKED, true, false).action())
        .isEqualTo(Action.RESEND_IN_NEW_SESSION);
  }

  @Test
  void aRedirectIsFollowedWithoutTheRequestedDelayUnlessItNamesNoOtherReplica() {
    assertThat(decide(new CommitAnswer.NotLeader("moved", "b:1", 50)))
        .isEqualTo(new Decision(Action.RESEND, true, "b:1", 0, "moved"));
    assertThat(List.of(decide(NO_LEADER), decide(new CommitAnswer.NotLeader("none", ASKED, 50))))
        .containsOnly(new Decision(Action.RESEND, true, null, 50, "none"));
  }

  @Test
  void aBrokenConnectionFailsOverToTheNextReplica() {
    assertThat(decide(LOST)).isEqualTo(new Decision(Action.RESEND, true, null, 0, "reset"));
  }

  private static Decision decide(CommitAnswer answer) {
    return RetryPolicy.decide(answer, ASKED, true, RetryPolicy.mayBeInLog(answer));
  }
}
