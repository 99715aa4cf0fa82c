package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A replica that is slow to give its status is asked less often. Only the pauses skip time. */
class BusyReplicaTest {
  private static final Transaction DELETE = Transaction.blind().delete(Key.of("k")).build();

  private final SkippingTransport time = SkippingTransport.stopped();
  private final AtomicInteger asked = new AtomicInteger();

  @Test
  void theNextQuestionForTheMembersWaits() throws Exception {
    Duration answer = Duration.ofMillis(200);
    time.skipPausesOf(answer.multipliedBy(40));
    try (Stage replica = new Stage();
        OrdinalClient client = Patient.builder(List.of(replica.address())).build(time)) {
      replica.onStatus = () -> answerAfter(answer);
      client.commit(DELETE).orThrow();
      await().atMost(Duration.ofMinutes(1)).until(() -> asked.get() >= 2);
      assertThat(pausedBeside(answer)).isGreaterThanOrEqualTo(answer.multipliedBy(39));
    }
  }

  @Test
  void theNextQuestionWhoLeadsWaits() throws Exception {
    Duration answer = Duration.ofMillis(300);
    Duration suspicious = Duration.ofMillis(400);
    time.skipPausesOf(answer.multipliedBy(8));
    try (Stage leader = new Stage();
        Stage follower = new Stage();
        OrdinalClient client =
            Patient.builder(List.of(leader.address(), follower.address())).build(time)) {
      follower.onStatus = () -> answerAfter(answer);
      leader.onWrite =
          _ -> {
            time.skip(suspicious);
            return Stage.HUNG;
          };
      Outcome outcome = client.commit(DELETE);

      assertThat(outcome.isCommitted()).as("at the other replica, after a timeout").isTrue();
      assertThat(pausedBeside(answer)).isGreaterThanOrEqualTo(answer.multipliedBy(8));
    }
  }

  private String answerAfter(Duration answer) {
    time.skip(answer);
    asked.incrementAndGet();
    return "";
  }

  private Duration pausedBeside(Duration answer) {
    return Duration.ofNanos(time.host().nanoTime()).minus(answer.multipliedBy(asked.get()));
  }
}
