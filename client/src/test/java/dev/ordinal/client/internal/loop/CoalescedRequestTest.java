package dev.ordinal.client.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Many who want to know the same cost the store one question. */
class CoalescedRequestTest {
  private final List<CompletableFuture<String>> asked = new ArrayList<>();
  private final CoalescedRequest<String> question =
      new CoalescedRequest<>(() -> {
        CompletableFuture<String> answer = new CompletableFuture<>();
        asked.add(answer);
        return answer;
      });

  @Test
  void whoComesWhileAQuestionIsOnItsWaySharesTheNext() {
    CompletableFuture<String> first = question.ask();
    CompletableFuture<String> second = question.ask();
    CompletableFuture<String> third = question.ask();
    assertThat(asked).hasSize(1);
    asked.get(0).complete("then");
    assertThat(first).isCompletedWithValue("then");
    assertThat(second).isNotDone();
    assertThat(asked).hasSize(2);
    asked.get(1).complete("now");
    assertThat(second).isCompletedWithValue("now");
    assertThat(third).isCompletedWithValue("now");
  }

  @Test
  void nobodyIsAskedForNobody() {
    CompletableFuture<String> first = question.ask();
    asked.get(0).complete("then");
    assertThat(first).isDone();
    assertThat(asked).hasSize(1);
    CompletableFuture<String> later = question.ask();
    assertThat(asked).hasSize(2);
    assertThat(later).isNotDone();
  }

  @Test
  void aFailureIsOfThoseWhoAskedAndNotOfTheNext() {
    CompletableFuture<String> first = question.ask();
    CompletableFuture<String> second = question.ask();
    asked.get(0).completeExceptionally(new IllegalStateException("no leader"));
    assertThatThrownBy(first::join).hasRootCauseMessage("no leader");
    asked.get(1).complete("now");
    assertThat(second).isCompletedWithValue("now");
  }
}
