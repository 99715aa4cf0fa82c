package dev.ordinal.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.output.ReadableLog;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What containers write in a real engine reaches the agent's files. */
@Timeout(300)
@Tag("docker")
class DockerLogsIT {
  @TempDir private Path folder;
  @AutoClose private final TestEngine engine = new TestEngine();

  private PayloadMessage.OfTask task(String fields, String script) {
    return SamplePayloads.task(
        "id",
        "{'family': '%s'}".formatted(engine.name()),
        SamplePayloads.container(fields, "sh", "-c", script).put("image", TestEngine.IMAGE));
  }

  private static RunningContainer start(DockerRuntime runtime, PayloadMessage.OfTask task)
      throws Exception {
    return runtime.sandbox(task).start(task.containers().getFirst());
  }

  private static List<String> lines(DockerRuntime runtime) throws IOException {
    List<String> lines = new ArrayList<>();
    Optional<ReadableLog> log = runtime.output().find("id", "main");
    for (long position = 0; log.isPresent() && position < log.get().end(); ) {
      for (LogEntry entry : log.get().read(position)) {
        lines.add(entry.source() + " " + new String(entry.bytes(), ISO_8859_1));
        position = entry.position();
      }
    }
    return lines;
  }

  @Test
  void theBytesOfAllRunsOutliveTheContainer() throws Exception {
    PayloadMessage.OfTask task = task("{}", "printf '\\033[2J\\377\\n'; echo oops >&2");
    try (DockerRuntime runtime = engine.runtime(ImagePull.NEVER, folder)) {
      for (int run = 0; run < 2; run++) {
        assertThat(start(runtime, task).awaitExit(_ -> {}).code()).isZero();
      }
      runtime.forget(task.arn());
      assertThat(lines(runtime))
          .containsExactlyInAnyOrder(
              "STDOUT \033[2J\377\n", "STDERR oops\n", "STDOUT \033[2J\377\n", "STDERR oops\n");
    }
  }

  @Test
  void aTerminalKeepsItsUnfinishedLastLine() throws Exception {
    try (DockerRuntime runtime = engine.runtime(ImagePull.NEVER, folder)) {
      var _ =
          start(runtime, task("{'config': {'Tty': true}}", "echo one; sleep 1; printf two"))
              .awaitExit(_ -> {});
      assertThat(lines(runtime)).containsExactly("STDOUT one\r\n", "STDOUT two");
    }
  }

  @Test
  void theNextAgentContinuesAfterTheLastStoredLine() throws Exception {
    PayloadMessage.OfTask task =
        task("{}", "echo before; until [ -e /go ]; do sleep 0.1; done; echo after");
    try (DockerRuntime first = engine.runtime(ImagePull.NEVER, folder)) {
      RunningContainer running = start(first, task);
      FutureTask<ContainerExit> waiting = new FutureTask<>(() -> running.awaitExit(_ -> {}));
      Thread.startVirtualThread(waiting);
      await().until(() -> !lines(first).isEmpty());
      boolean _ = waiting.cancel(true);
    }
    TestEngine.docker("exec", "--detach", engine.containers().getFirst(), "touch", "/go");
    try (DockerRuntime next = engine.runtime(ImagePull.NEVER, folder)) {
      var _ =
          next.sandbox(task).find(task.containers().getFirst()).orElseThrow().awaitExit(_ -> {});
      assertThat(lines(next)).containsExactly("STDOUT before\n", "STDOUT after\n");
    }
  }
}
