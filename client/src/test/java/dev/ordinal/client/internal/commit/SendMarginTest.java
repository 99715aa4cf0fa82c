package dev.ordinal.client.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.wire.EncodedTransaction;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SendMarginTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final SendMargin margin = new SendMargin(Duration.ofSeconds(10));

  @Test
  void itGrowsWithTheLastAnswerUpToHalfOfTheTimeout() {
    answer(2);
    assertThat(margin.isTooLate(dueAt(5), 2 * SECOND)).isTrue();
    assertThat(margin.isTooLate(dueAt(6), 2 * SECOND)).isFalse();
    answer(8);
    assertThat(margin.isTooLate(dueAt(12), 8 * SECOND)).isTrue();
    assertThat(margin.isTooLate(dueAt(13), 8 * SECOND)).isFalse();
  }

  @Test
  void thereIsNoneWhileTheStoreIsSilent() {
    assertThat(margin.isTooLate(dueAt(1), SECOND / 2)).isFalse();
    answer(2);
    assertThat(margin.isTooLate(dueAt(6), 5 * SECOND)).isFalse();
  }

  @Test
  void aTransactionThatMayHaveHappenedIsNeverTooLate() {
    answer(2);
    PendingCommit inDoubt = dueAt(3);
    inDoubt.sent(1, 0);
    inDoubt.answered(true);
    assertThat(margin.isTooLate(inDoubt, 2 * SECOND)).isFalse();
  }

  @Test
  void eachOverloadDoublesAUnaryAttemptUpToABound() {
    PendingCommit commit = dueAt(10);
    for (int seconds : new int[] {3, 6, 12, 24, 24}) {
      assertThat(commit.attemptTimeout(Duration.ofSeconds(3))).hasSeconds(seconds);
      commit.overloaded();
    }
  }

  private void answer(int afterSeconds) {
    PendingCommit commit = dueAt(10);
    commit.sent(1, 0);
    margin.answered(commit, afterSeconds * SECOND);
  }

  private static PendingCommit dueAt(int second) {
    EncodedTransaction empty = new EncodedTransaction(ByteString.EMPTY, true, false);
    return new PendingCommit(empty, false, 1, second * SECOND, new CompletableFuture<>());
  }
}
