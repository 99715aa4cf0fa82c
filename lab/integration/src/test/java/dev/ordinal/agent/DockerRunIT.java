package dev.ordinal.agent;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.ResourceTags;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.agent.testing.TestRegistry;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.testbed.Http;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Payloads in a real Docker engine, without a manager. */
@Tag("docker")
class DockerRunIT {
  private static final String AT_ONCE =
      "'restartPolicy': {'enabled': true, 'restartAttemptPeriod': 0}";
  private static final String SERVE = "echo hello > /index.html; exec httpd -f -p 80 -h /";

  @TempDir private static Path folder;

  @AutoClose private final TestEngine engine = new TestEngine();

  /** Nothing here asks for tags, so there is no manager. */
  @AutoClose
  private final MetadataEndpoint metadata =
      new MetadataEndpoint(
          Optional.empty(),
          new ResourceTags(new ManagerClient(new Http().client(), List.of()), Optional::empty));

  @AutoClose private final DockerRuntime runtime = engine.runtime(ImagePull.NEVER, folder);

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private static ObjectNode container(String fields, String script) {
    return SamplePayloads.container(fields, "sh", "-c", script)
        .put("image", TestEngine.IMAGE)
        .put("stopTimeout", 0);
  }

  private PayloadMessage.OfTask task(String fields, JsonNode... containers) {
    ObjectNode named = SamplePayloads.json(fields).put("family", engine.name());
    return SamplePayloads.task(UUID.randomUUID().toString(), named.toString(), containers);
  }

  /** A task under one agent. */
  private final class Run {
    private final List<TaskReport> reports = new CopyOnWriteArrayList<>();
    private final TaskRun run;
    private final Future<?> end;

    Run(PayloadMessage.OfTask task, DockerRuntime where) {
      run =
          new TaskRun(
              new TaskRun.Site(
                  Host.system(),
                  metadata,
                  new StartTrials(Host.system(), where, threads),
                  _ -> Optional.empty(),
                  Optional.empty()),
              task,
              where.sandbox(task),
              new Outbox(Host.system(), some -> reports.addAll(some.get())));
      end =
          threads.submit(() -> {
            run.run();
            return null;
          });
    }

    TaskReport.OfContainer last(String name) {
      return reports.getLast().containers().stream()
          .filter(container -> container.name().equals(name))
          .findFirst()
          .orElseThrow();
    }

    TaskReport.OfContainer until(String name, Predicate<TaskReport.OfContainer> condition) {
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> {
            assertThat(reports).isNotEmpty();
            assertThat(last(name)).matches(condition);
          });
      return last(name);
    }

    /** The ID in Docker of a container, once it has started. */
    String id(String name) {
      return String.valueOf(
          until(name, it -> it.status() != TaskStatus.PENDING).runtime().runtimeId());
    }

    Run ended() throws Exception {
      end.get(2, TimeUnit.MINUTES);
      return this;
    }

    void stop() throws Exception {
      run.stop();
      ended();
    }
  }

  private Run run(String fields, JsonNode... containers) {
    return new Run(task(fields, containers), runtime);
  }

  private List<String> outputOf(String taskFields, String fields, String script) throws Exception {
    PayloadMessage.OfTask task = task(taskFields, container(fields, script));
    Run run = new Run(task, runtime).ended();
    assertThat(run.last("main").exitCode()).as(run.last("main").toString()).isZero();
    List<String> output = docker("logs", run.id("main"));
    runtime.forget(task.arn());
    return output;
  }

  private static void awaitHello(int port) {
    await().ignoreExceptions().until(() -> Http.get("http://127.0.0.1:" + port).equals("hello\n"));
  }

  @Test
  void theNetworkOfATaskSurvivesTheRestartsOfItsContainerAndOfItsAgent() throws Exception {
    String web =
        "{'name': 'web', 'portMappings': [{'containerPort': 80, 'hostPort': 0}], %s}"
            .formatted(AT_ONCE);
    String peer =
        """
        {'name': 'peer', 'config': {'Healthcheck': {'Interval': 100000000, 'Retries': 1,
          'Test': ['CMD-SHELL', 'wget -qO- 127.0.0.1 && test ! -e /sick']}}}
        """;
    PayloadMessage.OfTask task =
        task("{'networkMode': 'awsvpc'}", container(web, SERVE), container(peer, "sleep 600"));
    Run first = new Run(task, runtime);
    first.until("peer", it -> it.runtime().healthStatus() == HealthStatus.HEALTHY);
    List<NetworkBinding> bindings = first.last("web").networkBindings();
    assertThat(first.last("web").runtime().networkInterfaces()).hasSize(1);
    awaitHello(bindings.getFirst().hostPort());

    first.run.abandon();
    docker("kill", first.id("web"));
    Run second = new Run(task, runtime);
    awaitHello(bindings.getFirst().hostPort());
    second.until("peer", it -> it.runtime().healthStatus() == HealthStatus.HEALTHY);
    assertThat(second.last("web").networkBindings()).isEqualTo(bindings);
    docker("exec", second.id("peer"), "touch", "/sick");
    second.until("peer", it -> it.runtime().healthStatus() == HealthStatus.UNHEALTHY);
    second.stop();
    runtime.forget(task.arn());
    assertThat(engine.containers()).isEmpty();
  }

  @Test
  void aTaskEndsWithItsNamespaces() throws Exception {
    Run run = run("{'networkMode': 'awsvpc'}", container("{}", "sleep 600"));
    run.id("main");
    engine.containers().stream()
        .filter(name -> name.contains("pause"))
        .forEach(name -> docker("kill", name));
    assertThat(run.ended().last("main").reason())
        .endsWith(MachineFault.INSTANCE.mark("pause container has ended"));
  }

  @ParameterizedTest
  @CsvSource({"stop, true, true", "stop, false, true", "touch, true, false", "touch, false, false"})
  void onlyAStopFromOutsideIsAFaultAlthoughTheCodeIsZero(
      String how, boolean isWatched, boolean isFault) throws Exception {
    PayloadMessage.OfTask task =
        task(
            "{}",
            container("{}", "trap 'exit 0' TERM; echo up; until [ -e /end ]; do sleep 0.1; done"));
    String id =
        String.valueOf(
            runtime
                .sandbox(task)
                .start(task.containers().getFirst())
                .start()
                .observed()
                .runtimeId());
    await().until(() -> docker("logs", id).contains("up"));
    Optional<Run> watching = isWatched ? Optional.of(new Run(task, runtime)) : Optional.empty();
    watching.ifPresent(run -> run.id("main"));

    docker(
        how.equals("stop")
            ? new String[] {"stop", "-t", "60", id}
            : new String[] {"exec", "-d", id, "touch", "/end"});
    docker("wait", id);

    TaskReport.OfContainer ended =
        watching.orElseGet(() -> new Run(task, runtime)).ended().last("main");
    assertThat(ended.exitCode()).isZero();
    assertThat(MachineFault.in(ended.reason()).isPresent()).as(ended.reason()).isEqualTo(isFault);
  }

  @Test
  void aTrialTellsAMissingCommandFromABrokenMachine() throws Exception {
    ObjectNode missing = SamplePayloads.container("{}", "/missing").put("image", TestEngine.IMAGE);
    String own = run("{}", missing).ended().last("main").reason();
    assertThat(own).startsWith("CannotStartContainerError");
    assertThat(MachineFault.in(own)).isEmpty();

    try (DockerRuntime broken =
        new DockerRuntime(Optional.of("missing"), Duration.ZERO, ImagePull.NEVER, folder)) {
      assertThat(
              MachineFault.in(
                  new Run(task("{}", container("{}", "true")), broken)
                      .ended()
                      .last("main")
                      .reason()))
          .contains(MachineFault.INSTANCE);
    }
    String gpu =
        "{'associations': [{'name': 'GPU-missing', 'type': 'gpu', 'containers': ['main']}]}";
    assertThat(MachineFault.in(run(gpu, container("{}", "true")).ended().last("main").reason()))
        .contains(MachineFault.ofGpus(List.of("GPU-missing")));
  }

  @Test
  void aPortOfAnotherProgramIsTheMachinesFault() throws Exception {
    try (ServerSocket foreign = new ServerSocket(0)) {
      String fields =
          "{'portMappings': [{'containerPort': 80, 'hostPort': %d}]}"
              .formatted(foreign.getLocalPort());
      String reason = run("{}", container(fields, "true")).ended().last("main").reason();
      assertThat(MachineFault.in(reason)).as(reason).contains(MachineFault.MISMATCH);
    }
  }

  @Test
  void containersShareProcessesAndMemoryIfTheTaskSaysSo() throws Exception {
    Run run =
        run(
            "{'pidMode': 'task', 'ipcMode': 'task'}",
            container("{'name': 'other'}", "touch /dev/shm/mark; exec sleep 4711"),
            container(
                "{}",
                "until test -e /dev/shm/mark && ps | grep -q 'sleep 47[1]1'; do sleep 0.1; done"));
    assertThat(run.ended().last("main").exitCode()).isZero();
  }

  @Test
  void modeHostReportsTheContainersPortsAndModeNoneHasOnlyLoopback() throws Exception {
    String port = "{'portMappings': [{'containerPort': 8080, 'hostPort': 0}]}";
    Run host = run("{'networkMode': 'host'}", container(port, "true")).ended();
    assertThat(host.last("main").networkBindings())
        .containsExactly(new NetworkBinding("0.0.0.0", 8080, 8080, "tcp"));
    assertThat(docker("inspect", "-f", "{{.HostConfig.NetworkMode}}", host.id("main")))
        .containsExactly("host");
    assertThat(outputOf("{'networkMode': 'none'}", "{}", "ls /sys/class/net"))
        .contains("lo")
        .doesNotContain("eth0");
  }

  @Test
  void theSettingsOfAContainerReachIt() throws Exception {
    String fields =
        """
        {'config': {'User': '4711', 'WorkingDir': '/work'}, 'hostConfig': {
          'Ulimits': [{'Name': 'nofile', 'Soft': 100, 'Hard': 200}], 'CapDrop': ['ALL'],
          'Sysctls': {'net.core.somaxconn': '77'}, 'Tmpfs': {'/scratch': 'size=1m'},
          'LogConfig': {'Type': 'awslogs', 'Config': {'awslogs-region': 'us-east-1'}}}}
        """;
    String script =
        "echo $(id -u) $(pwd) $(ulimit -n) $(cat /proc/sys/net/core/somaxconn)"
            + " $(grep CapBnd /proc/self/status) $(grep -c scratch /proc/mounts)";
    assertThat(outputOf("{'networkMode': 'awsvpc'}", fields, script))
        .containsExactly("4711 /work 100 77 CapBnd: 0000000000000000 1");
  }

  @Test
  void theMemoryOfATaskLimitsTheSumOfItsContainers() throws Exception {
    assumeThat(runtime.capabilities()).contains(Attribute.of(Capabilities.TASK_LIMITS, null));
    String fill = "exec dd if=/dev/zero of=/dev/null bs=40M";
    Run run =
        run(
            "{'memory': 64, 'cpu': 0.25}",
            container("{'name': 'a', 'memory': 64}", fill),
            container("{'name': 'b', 'memory': 64}", fill));
    assertThat(run.ended().reports.getLast().containers())
        .extracting(TaskReport.OfContainer::reason)
        .contains("OutOfMemoryError: Container killed due to memory usage");
  }

  @Test
  void aFolderOfAFileSystemOutlivesItsTask() throws Exception {
    String volumes =
        """
        {'volumes': [{'name': 'own'},
          {'name': 'part',
           'efsVolumeConfiguration': {'fileSystemId': '%1$s', 'rootDirectory': '/a/b'}},
          {'name': 'all', 'efsVolumeConfiguration': {'fileSystemId': '%1$s'}}]}
        """
            .formatted(engine.name());
    String mounts =
        """
        {'config': {'User': '4711'}, 'mountPoints': [
          {'sourceVolume': 'own', 'containerPath': '/own'},
          {'sourceVolume': 'part', 'containerPath': '/part'},
          {'sourceVolume': 'all', 'containerPath': '/all', 'readOnly': true}]}
        """;
    outputOf(volumes, mounts, "echo kept > /part/file");
    assertThat(outputOf(volumes, mounts, "cat /all/a/b/file")).containsExactly("kept");
    assertThat(engine.volumes()).containsExactly("efs-" + engine.name());

    outputOf(volumes, mounts, "ln -s /etc /part/link");
    Run misled = run(volumes.replace("/a/b", "/a/b/link"), container(mounts, "true")).ended();
    assertThat(misled.last("main").reason()).contains("symbolic link");
  }

  @Test
  void aVolumeWithOtherOptionsFailsItsTaskAndKeepsItsData(@TempDir Path data) throws Exception {
    String volumes =
        "{'volumes': [{'name': '%s', 'dockerVolumeConfiguration': {'scope': 'shared'%s}}]}";
    String bound =
        ", 'autoprovision': true, 'driverOpts': {'type': 'none', 'o': 'bind', 'device': '%s'}";
    String mount =
        "{'mountPoints': [{'sourceVolume': '%s', 'containerPath': '/d'}]}".formatted(engine.name());
    outputOf(volumes.formatted(engine.name(), bound.formatted(data)), mount, "echo kept >/d/file");
    for (String other :
        List.of(bound.formatted("/hidden"), ", 'autoprovision': true", ", 'driver': 'other'")) {
      Run run = run(volumes.formatted(engine.name(), other), container(mount, "true")).ended();
      assertThat(run.last("main").reason())
          .contains("exists on this instance with")
          .doesNotContain("hidden");
    }
    for (String same : List.of(bound.formatted(data), "")) {
      assertThat(outputOf(volumes.formatted(engine.name(), same), mount, "cat /d/file"))
          .containsExactly("kept");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNextAgentKnowsWhetherAStopHadReachedTheProgram(boolean hasReached) throws Exception {
    String id = UUID.randomUUID().toString();
    String fields = "{'family': '%s', 'desiredStatus': 'STOPPED'}".formatted(engine.name());
    PayloadMessage.OfTask task =
        SamplePayloads.task(id, fields, container("{}", hasReached ? "sleep 600" : "true"));
    RunningContainer first = runtime.sandbox(task).start(task.containers().getFirst());
    if (!hasReached) {
      docker("wait", String.valueOf(first.start().observed().runtimeId()));
    }
    first.stop();
    assertThat(first.awaitExit(_ -> {}).isOwn()).isEqualTo(!hasReached);
    assertThat(new Run(task, runtime).ended().reports.getLast().reason())
        .isEqualTo(hasReached ? null : Task.CONTAINER_EXITED);
  }

  @Test
  void aMissingSharedVolumeIsNamed() throws Exception {
    Run run =
        run(
            "{'volumes': [{'name': 'nowhere', 'dockerVolumeConfiguration': {'scope': 'shared'}}]}",
            container(
                "{'mountPoints': [{'sourceVolume': 'nowhere', 'containerPath': '/d'}]}", "true"));
    assertThat(run.ended().last("main").reason()).contains("volume nowhere", "autoprovision");
  }

  @ParameterizedTest
  @CsvSource({
    "fluentd, fluentd-address, tcp://hidden:port, CannotCreateContainerError",
    "json-file, max-file, hidden, CannotStartContainerError",
    "syslog, syslog-address, tcp://127.0.0.47:1, CannotStartContainerError"
  })
  void aReasonNamesLogOptionsButHasNoPartOfTheirValues(
      String driver, String option, String value, String kind) throws Exception {
    String fields =
        "{'hostConfig': {'LogConfig': {'Type': '%s', 'Config': {'%s': '%s'}}}}"
            .formatted(driver, option, value);
    assertThat(run("{}", container(fields, "true")).ended().last("main").reason())
        .doesNotContain("hidden", "127.0.0.47")
        .contains(kind, driver, option);
  }

  @Test
  void aContainerWithLogOptionsIsToldItsOtherFaults() throws Exception {
    String fields =
        """
        {'config': {'WorkingDir': 'relative'},
         'hostConfig': {'LogConfig': {'Type': 'json-file', 'Config': {'max-size': '1m'}}}}
        """;
    assertThat(run("{}", container(fields, "true")).ended().last("main").reason())
        .contains("CannotCreateContainerError", "relative");
  }

  @Test
  void eachTaskPullsItsImageAndUsesTheCachedOneIfThatFails() throws Exception {
    try (TestRegistry registry = new TestRegistry();
        DockerRuntime pulling = engine.runtime(ImagePull.ALWAYS, folder)) {
      ObjectNode main = SamplePayloads.container("{}").put("image", registry.image());
      registry.push(1);
      main.putObject("registryAuthentication").put("username", "me").put("password", "wrong");
      assertThat(new Run(task("{}", main), pulling).ended().last("main").reason())
          .startsWith("CannotPullContainerError")
          .containsIgnoringCase("auth")
          .doesNotContain("Exception");
      main.putObject("registryAuthentication").put("username", "me").put("password", "pw");
      for (int code : new int[] {1, 2}) {
        String digest = registry.push(code);
        TaskReport.OfContainer ended = new Run(task("{}", main), pulling).ended().last("main");
        assertThat(ended.exitCode()).as(ended.toString()).isEqualTo(code);
        assertThat(ended.runtime().imageDigest()).isEqualTo(digest);
      }
      registry.empty();
      assertThat(new Run(task("{}", main), pulling).ended().last("main").exitCode()).isEqualTo(2);
      engine.containers().forEach(container -> docker("rm", container));
      docker("images", "--quiet", registry.image()).forEach(image -> docker("rmi", image));
    }
  }
}
