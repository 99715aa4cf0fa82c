package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessTreeTest {
  @Test
  void theTimeOfAChildCountsWhileItRunsAndAfterItHasEnded() throws IOException {
    // The child works until it is killed. Its parent then waits for its own input to end.
    Process parent =
        new ProcessBuilder("sh", "-c", "(ulimit -t 60; while :; do :; done); echo ended; read line")
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> timeOfChildren(parent) >= 50_000 && parent.children().count() == 1);
      long running = timeOfChildren(parent);
      parent.children().forEach(ProcessHandle::destroyForcibly);

      assertThat(parent.inputReader().readLine()).isEqualTo("ended");
      assertThat(parent.children()).isEmpty();
      assertThat(ProcessTree.cpuMicros(parent.pid())).isGreaterThanOrEqualTo(running);
    } finally {
      parent.children().forEach(ProcessHandle::destroyForcibly);
      parent.destroyForcibly();
    }
  }

  private static long timeOfChildren(Process parent) {
    return ProcessTree.cpuMicros(parent.pid()) - ProcessUsage.of(parent.pid()).cpuMicros();
  }

  @Test
  void withoutProportionalSizesSharedMemoryStillCountsOnce() {
    ProcessUsage parent = new ProcessUsage(0, 0, 30, 10, 30);
    ProcessUsage child = new ProcessUsage(0, 0, 505, 5, 505);

    assertThat(ProcessTree.estimate(List.of(parent, child, child))).isEqualTo(10 + 5 + 5 + 500);
  }
}
