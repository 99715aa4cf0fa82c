package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorTest {
  @TempDir private Path folder;

  @Test
  void startsAgainWhatEndedByItselfAndNothingElse() {
    ReplicaProcess killed = sleeper(1);
    ReplicaProcess lost = sleeper(2);
    try (Supervisor supervisor = new Supervisor(_ -> {})) {
      supervisor.watch(killed);
      supervisor.watch(lost);
      killed.kill();
      long before = lost.pid();
      assertThat(ProcessHandle.of(before).orElseThrow().destroyForcibly()).isTrue();

      await().until(() -> lost.isRunning() && lost.pid() != before);
      assertThat(killed.isRunning()).isFalse();
    } finally {
      lost.kill();
    }
  }

  @Test
  void aPausedReplicaCanBeStopped() {
    ReplicaProcess replica = sleeper(1);
    replica.pause();
    replica.stop();
    assertThat(replica.isRunning()).isFalse();
  }

  private ReplicaProcess sleeper(int node) {
    ReplicaProcess replica =
        new ReplicaProcess(node, List.of("sleep", "600"), folder.resolve("output-" + node));
    replica.start();
    return replica;
  }
}
