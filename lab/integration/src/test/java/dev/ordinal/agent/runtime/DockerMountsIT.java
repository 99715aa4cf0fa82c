package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.google.common.io.Resources;
import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real containers on a real mount that dies, falls silent, or is mounted again. */
@Tag("docker")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class DockerMountsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path folder;
  @AutoClose private final TestEngine engine = new TestEngine();

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private final List<Process> mounts = new ArrayList<>();
  private final AtomicReference<MachineReport> report = new AtomicReference<>(MachineReport.NONE);
  private Path shared;
  private DockerRuntime runtime;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(Files.isWritable(Path.of("/dev/fuse")), "skipped: needs root and FUSE");
    shared = Files.createDirectory(folder.resolve("shared"));
    runtime = engine.runtime(ImagePull.NEVER, folder);
  }

  /** The end of a server frees all that it has blocked. */
  @AfterEach
  void end() throws Exception {
    if (runtime != null) {
      runtime.close();
      while (!mounts.isEmpty()) {
        unmount();
      }
    }
  }

  private void mount() throws IOException {
    String program =
        Resources.toString(
            Resources.getResource(getClass(), "file_server.py"), StandardCharsets.UTF_8);
    mounts.add(
        new ProcessBuilder("python3", "-c", program, shared.toString())
            .redirectErrorStream(true)
            .start());
    assertThat(mounts.getLast().inputReader(StandardCharsets.UTF_8).readLine())
        .isEqualTo("mounted");
  }

  private void killServer() throws InterruptedException {
    mounts.getLast().destroyForcibly().waitFor();
  }

  private void unmount() throws Exception {
    killServer();
    mounts.removeLast();
    assertThat(new ProcessBuilder("umount", "--lazy", shared.toString()).start().waitFor())
        .isZero();
  }

  private void follow() {
    ClusterFeatures features =
        ClusterFeatures.NONE.with("fs", FileSource.mounted(shared.toString()));
    Follower follower = runtime.follower().orElseThrow();
    follower.start(Optional::empty);
    follower.take(
        new Directory.Update(true, List.of(new Listed.Settings("default", features)), List.of()));
    follower.sendTo(report::set);
  }

  private void awaitProvided(boolean is) {
    await().atMost(PATIENCE).until(() -> report.get().mounts().isEmpty() != is);
  }

  private PayloadMessage.OfTask task(String name, String volume, String held, String script) {
    String fields =
        """
        {'family': '%s', 'volumes': [{'name': '%1$s', %s}],
         'ordinalLaunch': {'cluster': 'default', 'serviceName': 'db', 'launchType': 'EC2',
          'enableExecuteCommand': false, 'provisions': {'digests': {}, 'held': [%s],
           'fileSystems': {%s}}}}
        """
            .formatted(
                engine.name(),
                volume,
                held,
                volume.contains("efs")
                    ? "'fs': {'path': '%s', 'options': ''}".formatted(shared)
                    : "");
    String point =
        "{'mountPoints': [{'sourceVolume': '%s', 'containerPath': '/data'}]}"
            .formatted(engine.name());
    return SamplePayloads.task(
        name + "-" + engine.name(),
        fields,
        SamplePayloads.container(point, "sh", "-c", script)
            .put("image", TestEngine.IMAGE)
            .put("stopTimeout", 0));
  }

  private PayloadMessage.OfTask onFileSystem(String name, String script) {
    return task(name, "'efsVolumeConfiguration': {'fileSystemId': 'fs'}", "", script);
  }

  private PayloadMessage.OfTask onPath(String name, String held, String script) {
    return task(name, "'host': {'sourcePath': '%s'}".formatted(shared), held, script);
  }

  private RunningContainer run(PayloadMessage.OfTask task) throws Exception {
    return runtime.sandbox(task).start(task.containers().getFirst());
  }

  private Future<ContainerExit> exitOf(RunningContainer container) {
    return threads.submit(() -> container.awaitExit(_ -> {}));
  }

  private static String id(RunningContainer container) {
    return String.valueOf(container.start().observed().runtimeId());
  }

  @Test
  void aRemountReachesNewTasksAndTheOldOnesAreReported() throws Exception {
    mount();
    follow();
    awaitProvided(true);
    var _ = exitOf(run(onFileSystem("holder", "sleep 600")));
    var _ = exitOf(run(onPath("path", "", "sleep 600")));
    RunningContainer victim =
        run(onFileSystem("victim", "until [ -e /go ]; do sleep 0.1; done; cat /data/table"));
    assertThat(exitOf(run(onFileSystem("faulty", "exit 3"))).get().fault()).isNull();

    killServer();
    docker("exec", "-d", id(victim), "touch", "/go");
    assertThat(exitOf(victim).get().fault()).isEqualTo(MachineFault.MISMATCH);
    awaitProvided(false);
    unmount();
    mount();
    awaitProvided(true);

    var _ = exitOf(run(onFileSystem("fresh", "sleep 600")));
    assertThat(exitOf(run(onFileSystem("reader", "grep orders /data/table"))).get().code())
        .isZero();
    await().atMost(PATIENCE).until(() -> report.get().details().deadMounts().size() >= 2);
    var dead = report.get().details().deadMounts();
    assertThat(dead).containsOnlyKeys("holder-" + engine.name(), "path-" + engine.name());
    assertThat(dead.lastEntry().getValue().remounted()).isTrue();
  }

  @Test
  void aFolderOfAFileSystemIsCreatedForItsTask() throws Exception {
    Files.createFile(shared.resolve("file"));
    String volume = "'efsVolumeConfiguration': {'fileSystemId': 'fs', 'rootDirectory': '/a/b'}";
    assertThat(exitOf(run(task("writer", volume, "", "echo kept >/data/file"))).get().code())
        .isZero();
    assertThat(shared.resolve("a/b/file")).hasContent("kept");
  }

  @Test
  void noTaskStartsOnAnEmptyStandInForItsData() throws Exception {
    Files.createFile(shared.resolve("stray"));
    mount();
    ContainerExit _ = exitOf(run(onPath("first", "", "true"))).get();
    unmount();

    assertThatThrownBy(() -> run(onFileSystem("shared", "true")))
        .hasMessageContaining("no longer mounted");
    assertThatThrownBy(() -> run(onPath("held", "'" + shared + "'", "true")))
        .hasMessageContainingAll("no longer mounted", "--release");
    String volume = "'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}";
    assertThatThrownBy(() -> run(task("pruned", volume, "'" + engine.name() + "'", "true")))
        .hasMessageContaining("is missing");
    assertThat(engine.volumes()).isEmpty();
    assertThat(exitOf(run(onPath("released", "", "true"))).get().code()).isZero();
  }

  @Test
  void aContainerThatCannotBeKilledLeavesItsMachineInUse() throws Exception {
    runtime.close();
    Duration callMax = Duration.ofSeconds(5);
    runtime =
        new DockerRuntime(
            new Engine(DefaultDockerClientConfig.createDefaultConfigBuilder().build(), callMax),
            new DockerRuntime.Options(
                Optional.of(engine.name()), Duration.ZERO, ImagePull.NEVER, false, callMax),
            folder,
            OutputStore.in(folder));
    mount();
    RunningContainer blocked =
        run(onFileSystem("blocked", "until [ -e /go ]; do sleep 0.1; done; exec cat /data/table"));
    Future<ContainerExit> exit = exitOf(blocked);
    mounts.getLast().getOutputStream().write('\n');
    mounts.getLast().getOutputStream().flush();
    assertThat(mounts.getLast().inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("silent");
    docker("exec", id(blocked), "touch", "/go");
    assertThat(mounts.getLast().inputReader(StandardCharsets.UTF_8).readLine())
        .isEqualTo("ignored");

    var _ =
        threads.submit(() -> {
          blocked.stop();
          return true;
        });

    await().atMost(PATIENCE).until(blocked.stuck()::isDone);
    await().atMost(PATIENCE).until(runtime::impairment, Optional::isEmpty);
    assertThat(exit).isNotDone();
    assertThat(exitOf(run(task("plain", "'host': {}", "", "true"))).get().code()).isZero();
    killServer();
    assertThat(exit).succeedsWithin(PATIENCE);
  }
}
