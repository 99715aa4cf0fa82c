package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRuntimeTest {
  private final FileTime old =
      FileTime.from(Instant.now().minus(Duration.ofDays(1)).minus(Duration.ofHours(1)));

  @TempDir private Path folder;

  private static PayloadMessage.OfTask task(String id, String... command) {
    return task(id, List.of(), command);
  }

  private static PayloadMessage.OfTask task(String id, List<PortMapping> ports, String... command) {
    PayloadMessage.OfContainer main =
        new PayloadMessage.OfContainer(
            "main",
            "any",
            0,
            4,
            true,
            List.of(),
            List.of(command),
            new TreeMap<>(),
            List.of(),
            ports,
            List.of(),
            List.of(),
            "{}",
            new PayloadMessage.DockerConfig("1.17", "{}", "{}"));
    return new PayloadMessage.OfTask(
        "arn:aws:ecs:us-east-1:012345678910:task/" + id,
        "family",
        "1",
        TaskStatus.RUNNING,
        "{}",
        List.of(),
        List.of(main));
  }

  private static RunningContainer start(ProcessRuntime runtime, PayloadMessage.OfTask task)
      throws Exception {
    return runtime.start(task, task.containers().getFirst());
  }

  private void age(String task) throws IOException {
    for (String path : List.of("main/output", "main/process", "main", "")) {
      Path file = folder.resolve(task).resolve(path);
      if (Files.exists(file)) {
        Files.setLastModifiedTime(file, old);
      }
    }
  }

  @Test
  void theOutputOfATaskGoesADayAfterItsEnd() throws Exception {
    try (ProcessRuntime runtime = new ProcessRuntime(folder, Duration.ofSeconds(5))) {
      for (String ended : List.of("old", "new")) {
        assertThat(start(runtime, task(ended, "true")).exit().join()).isZero();
      }
      RunningContainer silent = start(runtime, task("silent", "sleep", "600"));
      RunningContainer running = start(runtime, task("running", "sleep", "600"));
      for (String aged : List.of("old", "silent", "running")) {
        age(aged);
      }
      silent.stop().run();
      assertThat(silent.exit().join()).isNotZero();
      Path identity = Files.writeString(folder.resolve("instance"), "arn");
      Files.setLastModifiedTime(identity, old);
      runtime.forget(task("new"));
      assertThat(folder.toFile().list())
          .containsExactlyInAnyOrder("silent", "new", "running", "instance");
      running.stop().run();
    }
  }

  @Test
  void tasksThatDoNotListenYetGetDifferentPorts() throws Exception {
    List<PortMapping> any =
        IntStream.rangeClosed(1, 100).mapToObj(port -> new PortMapping(port, 0, "tcp")).toList();
    List<NetworkBinding> bindings = new ArrayList<>();
    List<RunningContainer> started = new ArrayList<>();
    try (ProcessRuntime one = new ProcessRuntime(folder, Duration.ofSeconds(5));
        ProcessRuntime other = new ProcessRuntime(folder, Duration.ofSeconds(5))) {
      for (int id = 0; id < 10; id++) {
        started.add(start(id % 2 == 0 ? one : other, task("t" + id, any, "sleep", "600")));
        bindings.addAll(started.getLast().bindings());
      }
    }
    started.forEach(container -> container.exit().join());
    assertThat(bindings)
        .extracting(NetworkBinding::hostPort)
        .hasSize(1_000)
        .doesNotHaveDuplicates();
  }
}
