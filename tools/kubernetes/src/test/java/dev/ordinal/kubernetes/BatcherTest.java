package dev.ordinal.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BatcherTest {
  private final Queue<Runnable> windows = new ArrayDeque<>();
  private final Batcher batcher = new Batcher(windows::add);
  private final List<CompletableFuture<String>> started = new ArrayList<>();

  private CompletableFuture<String> submit() {
    return batcher.submit(() -> {
      started.add(new CompletableFuture<>());
      return started.getLast();
    });
  }

  private void submit(int calls) {
    for (int i = 0; i < calls; i++) {
      var _ = submit();
    }
  }

  private void answerAll() {
    started.forEach(call -> call.complete("done"));
  }

  @Test
  void aCallerThatAwaitsEachAnswerIsNeverDelayed() {
    for (int calls = 1; calls <= 3; calls++) {
      CompletableFuture<String> result = submit();
      assertThat(started).hasSize(calls);
      answerAll();
      assertThat(result).isCompletedWithValue("done");
    }
    assertThat(windows).isEmpty();
  }

  @Test
  void concurrentCallsStartTogetherUntilABatchHasOnlyOne() {
    submit(3);
    assertThat(started).hasSize(1);
    windows.remove().run();
    assertThat(started).hasSize(3);
    answerAll();

    submit(1);
    assertThat(started).hasSize(3);
    windows.remove().run();
    answerAll();

    submit(1);
    assertThat(started).hasSize(5);
  }

  @Test
  void aFullBatchStartsAtOnceAndItsWindowLeavesTheNextAlone() {
    submit(1 + Batcher.SIZE_MAX + 1);
    assertThat(started).hasSize(1 + Batcher.SIZE_MAX);
    windows.remove().run();
    assertThat(started).hasSize(1 + Batcher.SIZE_MAX);
    windows.remove().run();
    assertThat(started).hasSize(1 + Batcher.SIZE_MAX + 1);
  }

  @Test
  void aCallThatThrowsFailsAloneAndDelaysNobodyLater() {
    CompletableFuture<String> failed =
        batcher.submit(() -> {
          throw new IllegalArgumentException("too large");
        });
    assertThat(failed).isCompletedExceptionally();
    submit(1);
    assertThat(started).hasSize(1);
  }
}
