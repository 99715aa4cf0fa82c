package dev.ordinal.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class FixedRateTest {
  @Test
  void anOperationThatIsCancelledAfterTheStopIsNoFailure() throws InterruptedException {
    BlockingQueue<CompletableFuture<Void>> started = new LinkedBlockingQueue<>();
    FixedRate load =
        FixedRate.start(
            1_000,
            () -> {
              CompletableFuture<Void> operation = new CompletableFuture<>();
              started.add(operation);
              return operation;
            });
    CompletableFuture<Void> first = started.take();
    // Once the second has started, the load is waiting for the answer to the first.
    CompletableFuture<Void> second = started.take();

    first.completeExceptionally(new IllegalStateException("refused"));
    load.stop();
    second.completeExceptionally(new IllegalStateException("the channel was closed"));

    assertThat(load.failures()).containsExactly(entry("refused", 1L));
  }
}
