package dev.ordinal.cloud.testbed;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerbProcessTest {
  @TempDir private Path folder;

  private VerbProcess start(String script) throws IOException {
    return new VerbProcess(List.of("sh", "-c", script), folder.resolve("log"));
  }

  @Test
  void aLineOfOutputShowsThatItIsReady() throws IOException {
    try (VerbProcess process = start("echo ready; exec cat")) {
      assertThatCode(process::awaitReady).doesNotThrowAnyException();
    }
  }

  @Test
  void aComplaintDoesNot() throws IOException {
    try (VerbProcess process = start("echo no store >&2; exec cat")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(folder.resolve("log")) > 0);

      // Only a call that goes on waiting notices the interrupt.
      Thread.currentThread().interrupt();

      assertThatThrownBy(process::awaitReady).isInstanceOf(InterruptedException.class);
    } finally {
      boolean _ = Thread.interrupted();
    }
  }

  @Test
  void aProgramThatEndsIsReportedWithItsComplaint() throws IOException {
    try (VerbProcess process = start("echo no store >&2; exit 3")) {
      assertThatThrownBy(process::awaitReady).hasMessage("a program has ended: no store");
    }
  }
}
