package dev.ordinal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GracefulStopTest {
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

  @Test
  void itWaitsForAStopThatEnds() {
    new GracefulStop(() -> stopped.complete(true), Duration.ofHours(1)).run();
    assertThat(stopped).isDone();
  }

  @Test
  void itAbandonsAStopThatHangs() {
    CompletableFuture<Boolean> store = new CompletableFuture<>();
    new GracefulStop(() -> stopped.complete(store.join()), Duration.ofMillis(1)).run();
    assertThat(stopped).isNotDone();
    store.complete(true);
  }
}
