package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.output.OutputStore;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

class ProcessOutputTest {
  @RepeatedTest(20)
  void theErrorOfAProcessThatFailsAtOnceComesLast(@TempDir Path folder) throws Exception {
    Process process = new ProcessBuilder("sh", "-c", "echo starting; echo FATAL >&2").start();
    process.waitFor();
    try (OutputStore store = OutputStore.in(folder)) {
      new ProcessOutput(process, store, "task", "main").awaitEnd();
      assertThat(store.latest("task", "main")).hasContent("starting\nFATAL\n");
    }
  }
}
