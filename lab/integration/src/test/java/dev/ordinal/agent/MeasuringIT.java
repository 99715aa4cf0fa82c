package dev.ordinal.agent;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.usage.TaskTotals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The totals of real tasks agree with what the kernel tells the tasks themselves. */
@Tag("docker")
class MeasuringIT {
  /** It ends with the ticks of processor time that it and its children have used. */
  private static final String PROGRAM =
      """
      sh -c 'ulimit -t 2; while :; do :; done'
      dd if=/dev/zero bs=200M count=1 | (dd bs=1 count=1 >/dev/null; %s)
      set -- $(cat /proc/$$/stat); echo $((${14} + ${15} + ${16} + ${17}))
      """;

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private static PayloadMessage.OfTask task(String fields, String script) {
    return SamplePayloads.task(
        UUID.randomUUID().toString(),
        fields,
        SamplePayloads.container("{'cpu': 1024}", "sh", "-c", script)
            .put("image", TestEngine.IMAGE));
  }

  /** A task under one agent, which takes it over if it exists. */
  private final class Run {
    final TaskSandbox sandbox;
    final RunningContainer container;
    final UsageMeter meter;

    Run(ContainerRuntime runtime, PayloadMessage.OfTask task) throws Exception {
      sandbox = runtime.sandbox(task);
      Optional<RunningContainer> found = sandbox.find(task.containers().getFirst());
      container = found.isPresent() ? found.get() : sandbox.start(task.containers().getFirst());
      meter = new UsageMeter(Host.system(), task, sandbox);
      assertThat(meter.watch("main", container, found.isPresent())).isTrue();
      var _ =
          threads.submit(() -> {
            meter.run();
            return null;
          });
    }

    TaskTotals totals() throws InterruptedException {
      var _ = container.awaitExit(_ -> {});
      meter.finish();
      sandbox.release();
      return meter.totals().orElseThrow();
    }
  }

  private static void assertAgree(TaskTotals totals, List<String> output) {
    long millis =
        10 * output.stream().filter(line -> line.matches("\\d+")).mapToLong(Long::parseLong).sum();
    System.out.printf("RESULT %s for %d ms and 200 MiB%n", totals, millis);
    assertThat(totals.cpuMillis()).isCloseTo(millis, withinPercentage(10));
    assertThat(totals.peakMemory()).isCloseTo(200, withinPercentage(10));
  }

  @Test
  void asProcesses() throws Exception {
    Path go = folder.resolve("go");
    Path output = folder.resolve("ticks");
    String script =
        "exec >'%s'; ".formatted(output)
            + PROGRAM.formatted("until [ -e '%s' ]; do sleep 1; done".formatted(go));
    try (ProcessRuntime runtime = new ProcessRuntime(folder.resolve("tasks"), Duration.ZERO)) {
      Run run = new Run(runtime, task("{}", script));
      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> run.meter.latest().filter(use -> use.memoryMebibytes() >= 200).isPresent());
      Files.createFile(go);

      assertAgree(run.totals(), Files.readAllLines(output));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'family': '%s'}", "{'family': '%s', 'memory': 400, 'cpu': 1}"})
  void inDockerAlsoIfTheTaskEndsBetweenTwoAgents(String fields) throws Exception {
    try (TestEngine engine = new TestEngine();
        DockerRuntime runtime = engine.runtime(ImagePull.NEVER, folder)) {
      assumeThat(runtime.capabilities())
          .as("skipped: needs the right to make cgroups")
          .anyMatch(each -> each.name().equals(Capabilities.TASK_LIMITS));
      PayloadMessage.OfTask task = task(fields.formatted(engine.name()), PROGRAM.formatted("true"));
      Run first = new Run(runtime, task);
      assertThat(first.container.awaitExit(_ -> {}).code()).isZero();
      first.meter.finish();
      List<String> output =
          docker(
              "logs",
              runtime.sandbox(task).describe(task.containers().getFirst()).orElseThrow().id());

      assertAgree(new Run(runtime, task).totals(), output);
      assertAgree(first.meter.totals().orElseThrow(), output);
    }
  }

  @Test
  void aContainerIsMeasuredAlsoWithoutTheCgroupOfItsTask() throws Exception {
    try (TestEngine engine = new TestEngine();
        DockerRuntime runtime = engine.runtime(ImagePull.NEVER, folder)) {
      Run run =
          new Run(
              runtime,
              task(
                  "{'family': '%s'}".formatted(engine.name()),
                  "dd if=/dev/zero bs=30M count=1 | sleep 600"));
      RunningContainer.Gauge gauge = run.container.gauge().orElseThrow();

      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> gauge.read().orElseThrow().memoryBytes() >= 30 << 20);

      run.container.stop(Duration.ZERO);
      var _ = run.totals();
      assertThat(gauge.read()).isEmpty();
    }
  }

  /** It counts this whole process for a minute, once the samples have their usual distance. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  @Tag("alone")
  void twoHundredIdleTasksTakeUnderTwoPercentOfACore(boolean inDocker) throws Exception {
    try (TestEngine engine = new TestEngine();
        ContainerRuntime runtime =
            inDocker
                ? engine.runtime(ImagePull.NEVER, folder)
                : new ProcessRuntime(folder, Duration.ZERO)) {
      List<Run> runs = new ArrayList<>();
      while (runs.size() < 200) {
        runs.add(
            new Run(
                runtime,
                task(
                    "{'family': '%s', 'networkMode': 'none'}".formatted(engine.name()),
                    "exec sleep 3000")));
      }
      double _ = percentDuring(Duration.ofSeconds(20), runs);
      double percent = percentDuring(Duration.ofMinutes(1), runs);
      for (Run each : runs) {
        each.container.stop(Duration.ZERO);
        var _ = each.totals();
      }

      System.out.printf(
          "RESULT 200 idle tasks, in Docker %s: %.2f %% of a core%n", inDocker, percent);
      assertThat(percent).isLessThan(2);
    }
  }

  private static double percentDuring(Duration time, List<Run> runs) {
    Duration before = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    await()
        .pollDelay(time)
        .atMost(time.multipliedBy(3))
        .until(() -> runs.stream().allMatch(run -> run.meter.latest().isPresent()));
    return 100.0
        * ProcessHandle.current().info().totalCpuDuration().orElseThrow().minus(before).toMillis()
        / time.toMillis();
  }
}
