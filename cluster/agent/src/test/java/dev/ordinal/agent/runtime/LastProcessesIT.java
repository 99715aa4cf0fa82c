package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tracer keeps a killed worker from exiting, as a GPU's driver can. A lock is its memory. */
class LastProcessesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Attaches with PTRACE_SEIZE and PTRACE_O_TRACEEXIT, and lets go at the end of its input. */
  private static final String TRACER =
      """
      import ctypes, sys
      words = [ctypes.c_long(word) for word in (0x4206, int(sys.argv[1]), 0, 0x40)]
      print(ctypes.CDLL(None).ptrace(*words), flush=True)
      sys.stdin.read()
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aContainerWithAGpuEndsOnlyWithItsLastProcess(boolean byMarks, boolean isOfEarlierAgent)
      throws Exception {
    assumeThat(Stream.of("python3", "flock", "prlimit").map(HostPrograms::find))
        .as("skipped: needs Python and util-linux")
        .allMatch(program -> program.isPresent());
    Path memory = folder.resolve("memory");
    Path worker = folder.resolve("worker");
    String script =
        "(flock 9; exec sh -c 'echo $$ >%s; exec sleep 600') 9>%s >/dev/null 2>&1 & wait"
            .formatted(worker, memory);
    PayloadMessage.OfTask task =
        task(
            "id",
            "{'associations': [{'name': '0', 'type': 'gpu', 'containers': ['main']}]}",
            container("{}", "sh", "-c", script));
    PayloadMessage.OfContainer main = task.containers().getFirst();
    ProcessTags.Finder tags = byMarks ? ProcessMarks::find : ProcessTags::best;
    try (ProcessRuntime runtime =
        new ProcessRuntime(folder, PATIENCE, OutputStore.in(folder), true, tags)) {
      RunningContainer running = runtime.sandbox(task).start(main);
      await().atMost(PATIENCE).until(() -> Files.exists(worker) && Files.size(worker) > 0);
      Process tracer =
          new ProcessBuilder("python3", "-c", TRACER, Files.readString(worker).strip()).start();
      FutureTask<Boolean> isFreeAtTheEnd =
          new FutureTask<>(() -> {
            if (isOfEarlierAgent) {
              var _ = runtime.sandbox(task).find(main);
            } else {
              running.stop();
              var _ = running.awaitExit(_ -> {});
            }
            return new ProcessBuilder("flock", "-n", memory.toString(), "true").start().waitFor()
                == 0;
          });
      try (BufferedReader said = tracer.inputReader()) {
        assumeThat(said.readLine()).as("skipped: needs the right to trace").isEqualTo("0");
        Thread agent = Thread.ofPlatform().start(isFreeAtTheEnd);
        await().atMost(PATIENCE).until(() -> isFreeAtTheEnd.isDone() || waitsForProcesses(agent));
      } finally {
        tracer.destroy();
      }
      assertThat(isFreeAtTheEnd.get()).isTrue();
    }
  }

  private static boolean waitsForProcesses(Thread agent) {
    return agent.getState() == Thread.State.TIMED_WAITING
        && Stream.of(agent.getStackTrace())
            .anyMatch(frame -> frame.getClassName().equals(LastProcesses.class.getName()));
  }
}
