package dev.ordinal.server.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Context;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadCoordinatorTest {
  @Test
  void aReadThatWasAnsweredLeavesNoTimerBehind(@TempDir Path folder)
      throws InterruptedException, ExecutionException {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    timer.setRemoveOnCancelPolicy(true);
    ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1);
    try (TestCluster cluster = TestCluster.start(folder, 1);
        Context.CancellableContext patient =
            Context.current().withDeadlineAfter(1, TimeUnit.DAYS, deadlines)) {
      ReadCoordinator coordinator =
          new ReadCoordinator(
              cluster.server(1).replica(), new LeaderHints(cluster.members()::member), timer);
      CompletableFuture<RequestFailure> answer = new CompletableFuture<>();
      patient.run(() ->
          coordinator.read(
              new ReadConsistency.At(1_000),
              0,
              CurrentCall.readDeadline(Duration.ofSeconds(2)),
              new ReadCallback(
                  _ -> answer.completeExceptionally(new AssertionError("nothing is there")),
                  answer::complete)));
      assertThat(answer.get().reason()).isEqualTo(ErrorReason.BEYOND_HEAD);
      await().until(() -> timer.getQueue().isEmpty());
    } finally {
      timer.shutdownNow();
      deadlines.shutdownNow();
    }
  }
}
