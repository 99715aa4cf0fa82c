package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo on a machine that gives its replica no processor for a while. */
@Tag("demo")
@Tag("long")
class BusyDemoIT {
  @Test
  void itSaysThatItWaitsAndThenFinishes(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process demo =
        Ordinal.command("demo", "--tasks", "40", "--replicas", "1")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      ProcessHandle replica = await().until(() -> replicaOf(demo), Optional::isPresent).get();
      signal("-STOP", replica);
      try {
        await().until(() -> !demo.isAlive() || Files.readString(output).contains("Waiting"));
      } finally {
        signal("-CONT", replica);
      }
      assertThat(demo.waitFor()).isZero();
      assertThat(Files.readString(output))
          .contains("The store is slow to start", "placed 40 tasks")
          .doesNotContain("Exception", "\tat ");
    } finally {
      demo.destroy();
    }
  }

  private static Optional<ProcessHandle> replicaOf(Process demo) {
    return demo.descendants()
        .filter(each -> each.info().commandLine().orElse("").contains(" server "))
        .findFirst();
  }

  private static void signal(String signal, ProcessHandle process) throws Exception {
    var _ = Program.run(0, new ProcessBuilder("kill", signal, String.valueOf(process.pid())));
  }
}
