package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {
  @TempDir private Path folder;

  @Test
  void aReplicaWhoseStarterIsGoneIsNamedByTheNextStart() throws Exception {
    ProcessHandle orphan = orphan();
    try {
      Leftovers.note(orphan, folder.resolve("node-1.log"));
      assertThat(Leftovers.in(folder)).containsExactly(orphan);
      LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
      assertThatThrownBy(
              () -> LocalCluster.start(new Launcher(List.of("none"), List.of()), layout, false))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'kill " + orphan.pid() + "' ends them");
    } finally {
      boolean _ = orphan.destroyForcibly();
    }
  }

  @Test
  void aReplicaWhoseStarterRunsIsNone() throws IOException {
    Process child = new ProcessBuilder("sleep", "60").start();
    try {
      Leftovers.note(child.toHandle(), folder.resolve("node-1.log"));
      assertThat(Leftovers.in(folder)).isEmpty();
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  void anotherProcessOfTheSameNumberIsNone() throws IOException {
    long self = ProcessHandle.current().pid();
    Files.writeString(folder.resolve("node-1.pid"), self + " 12345 1");
    assertThat(Leftovers.in(folder)).isEmpty();
  }

  @Test
  void aReplicaThatCannotBeNotedRunsAsWell() throws IOException {
    Path output = folder.resolve("node-1.log");
    Files.createDirectory(folder.resolve("node-1.log.pid"));
    ReplicaProcess replica = new ReplicaProcess(1, List.of("sleep", "60"), output);
    replica.start();
    assertThat(replica.isRunning()).isTrue();
    replica.kill();
  }

  /** As that of another user in a folder for all, or one that ends at this moment. */
  @Test
  void whatCannotBeReadIsPassedOver() throws Exception {
    ProcessHandle orphan = orphan();
    try {
      Leftovers.note(orphan, folder.resolve("node-2.log"));
      Files.createSymbolicLink(folder.resolve("node-1.pid"), folder.resolve("removed"));
      Files.writeString(folder.resolve("node-3.pid"), "1 2 ");
      assertThat(Leftovers.in(folder)).containsExactly(orphan);
      assertThat(Leftovers.in(folder.resolve("node-3.pid"))).isEmpty();
      Files.setPosixFilePermissions(folder, Set.of());
      assertThatCode(() -> Leftovers.in(folder)).doesNotThrowAnyException();
    } finally {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      boolean _ = orphan.destroyForcibly();
    }
  }

  /** A process whose parent has ended. */
  private static ProcessHandle orphan() throws IOException, InterruptedException {
    Process starter = new ProcessBuilder("sh", "-c", "sleep 60 >/dev/null & echo $!").start();
    try (BufferedReader said = starter.inputReader()) {
      long pid = Long.parseLong(said.readLine());
      starter.waitFor();
      return ProcessHandle.of(pid).orElseThrow();
    }
  }
}
