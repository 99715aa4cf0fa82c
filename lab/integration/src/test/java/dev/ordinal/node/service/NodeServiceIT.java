package dev.ordinal.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.local.Launcher;
import dev.ordinal.node.folder.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real supervisor, with a script in the place of the replica and the programs. */
@EnabledOnOs(OS.LINUX)
class NodeServiceIT {
  private static final Path SUPERVISOR =
      Path.of("../../packaging/scripts/launcher/node.sh").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String LAUNCHER =
      """
      if [ "$2" = run ]; then
        set -euo pipefail
        export ORDINAL_LAUNCHER=$0 AWS_SECRET_ACCESS_KEY=personal
        . '%s'
        run_node "${@:2}"
      fi
      if [ "$2" = watchdog ]; then echo "it watches $4"; exit; fi
      trap 'echo "$1" >>stopped; exit 143' TERM
      echo "$1 has the key '$AWS_SECRET_ACCESS_KEY'"
      until [ -s "$1.code" ]; do
        if [ "$1" = node ] && [ ! -e server.code ]; then : >run/programs.ready; fi
        sleep 0.1
      done
      exit "$(<"$1.code")"
      """
          .formatted(SUPERVISOR);

  @TempDir private Path root;
  private Path dir;
  private Launcher launcher;
  private SystemdUnit unit;
  private NodeService node;
  private RunFiles files;

  @BeforeEach
  void prepare() throws IOException {
    dir = Files.createDirectory(root.resolve("a node"));
    Files.createFile(dir.resolve("node.conf"));
    Files.createFile(dir.resolve("replica.conf"));
    launcher = new Launcher(List.of(script("100% ordinal", LAUNCHER)), List.of());
    unit = new SystemdUnit(root, script("systemctl", "echo \"$*\" >>\"$0.calls\""));
    node = new NodeService(dir, unit, () -> launcher);
    files = new RunFiles(dir);
  }

  private String script(String name, String body) throws IOException {
    Path file = Files.writeString(root.resolve(name), "#!/usr/bin/env bash\n" + body);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"))
        .toString();
  }

  @AfterEach
  void stop() throws Exception {
    node.stop();
  }

  private void start() throws Exception {
    assertThat(node.start()).contains("in the background");
    node.awaitReady(PATIENCE);
  }

  private ProcessHandle running(NodeProcess which) {
    await().until(() -> files.tail(which).endsWith("has the key ''"));
    return await().until(() -> files.process(which), Optional::isPresent).orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(NodeProcess.class)
  void aKilledProcessStartsAgainAndTheOtherGoesOn(NodeProcess victim) throws Exception {
    start();
    NodeProcess other = victim == NodeProcess.REPLICA ? NodeProcess.PROGRAMS : NodeProcess.REPLICA;
    ProcessHandle spared = running(other);
    ProcessHandle killed = running(victim);
    killed.destroyForcibly();

    await().until(() -> files.process(victim).filter(next -> !next.equals(killed)).isPresent());
    assertThat(running(other)).isEqualTo(spared);
    await()
        .untilAsserted(() ->
            assertThat(files.log(victim)).content().contains("exit code 137, starts again in 1 s"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReplicaStopsLast(boolean isSupervisorKilled) throws Exception {
    start();
    ProcessHandle replica = running(NodeProcess.REPLICA);
    if (isSupervisorKilled) {
      files.holders().all().getFirst().destroyForcibly();
    }
    assertThat(node.start()).isEqualTo("The node runs already.");
    node.stop();

    assertThat(dir.resolve("stopped")).hasContent("node\nserver");
    assertThat(files.holders().includes(replica)).isFalse();
    assertThat(node.isRunning()).isFalse();
  }

  /** The two events meet in about half of the runs. {@code cat} stands for the log's writer. */
  @Test
  void aStopAtTheMomentOfAnExitEndsTheKeeper() throws Exception {
    String keeper =
        script(
            "keeper",
            """
            . "$1"
            exec > >(cat)
            stop_and_exit() { kill $$; }
            keep true stop_and_exit
            """);
    for (int run = 0; run < 50; run++) {
      Process process =
          new ProcessBuilder(keeper, SUPERVISOR.resolveSibling("supervisor.sh").toString()).start();
      try {
        assertThat(process.waitFor(PATIENCE)).isTrue();
      } finally {
        process.destroyForcibly();
      }
    }
  }

  @Test
  void aReplicaThatNeedsAPersonWaitsForTheNextStart() throws Exception {
    Path code = Files.writeString(dir.resolve("server.code"), "13");
    assertThatThrownBy(this::start).hasMessageContaining("the replica ended with exit code 13");
    Files.delete(code);
    start();
    assertThat(running(NodeProcess.REPLICA).isAlive()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"server.code,13", "node.code,78"})
  void whatNeedsAPersonEndsTheNodeWithTheCodeThatFailsItsUnit(String file, String code)
      throws Exception {
    Files.writeString(dir.resolve(file), code);
    assertThat(runInForeground()).isEqualTo(RunFiles.NEEDS_PERSON);
    await().until(() -> !node.isRunning());
    unit.enable(launcher);
    assertThat(root.resolve("etc/systemd/system").resolve(SystemdUnit.NAME))
        .content()
        .contains("RestartPreventExitStatus=" + RunFiles.NEEDS_PERSON);
  }

  private int runInForeground() throws Exception {
    return new ProcessBuilder(launcher.command(List.of("node", "run", "--dir", dir.toString())))
        .start()
        .waitFor();
  }

  @Test
  void aReplicaWithoutItsAddressStartsWhenThatComes() throws Exception {
    Path code = Files.writeString(dir.resolve("server.code"), "16");
    assertThatThrownBy(this::start).hasMessageContaining("the replica cannot start");
    Files.delete(code);
    await().until(() -> files.isReady() && files.process(NodeProcess.REPLICA).isPresent());
  }

  @Test
  void processesAreFoundWithoutTheFilesOfTheirIds() throws Exception {
    start();
    ProcessHandle replica = running(NodeProcess.REPLICA);
    for (String name : List.of("supervisor", "replica", "programs")) {
      Files.delete(dir.resolve("run/" + name + ".pid"));
    }
    assertThat(files.process(NodeProcess.REPLICA)).contains(replica);
    node.stop();
    assertThat(dir.resolve("stopped")).hasContent("node\nserver");
  }

  @Test
  void aMachineThatKnowsOfItsRemovalStartsNothing() throws Exception {
    new NodeFolder(dir).saveRemoval("it was removed");
    assertThatThrownBy(node::start).hasMessage("it was removed");
    assertThat(runInForeground()).isZero();
    assertThat(files.log(NodeProcess.REPLICA)).doesNotExist();
  }

  @Test
  void programsThatCannotStartEndTheWaitWithTheirLog() throws Exception {
    Path code = Files.writeString(dir.resolve("node.code"), "1");
    assertThatThrownBy(this::start)
        .hasMessageContainingAll("the programs cannot start", "node has the key");
    Files.delete(code);
    assertThat(node.start()).isEqualTo("The node runs already.");
    node.awaitReady(PATIENCE);
  }

  @Test
  void theNodeOfARemovedMachineEnds() throws Exception {
    start();
    Files.writeString(dir.resolve("node.code"), "0");
    await().until(() -> !node.isRunning());
  }

  @Test
  void aWorkerRunsNoReplica() throws Exception {
    Files.delete(dir.resolve("replica.conf"));
    start();
    assertThat(files.log(NodeProcess.REPLICA)).doesNotExist();
  }

  @Test
  void otherUsersReachNeitherTheLockNorTheLogs() throws Exception {
    start();

    for (String folder : List.of("run", "logs")) {
      assertThat(Files.getPosixFilePermissions(dir.resolve(folder)))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void aFullLogIsRotated() throws Exception {
    Files.createDirectory(dir.resolve("logs"));
    Files.write(files.log(NodeProcess.REPLICA), new byte[8 << 20]);
    start();
    ProcessHandle _ = running(NodeProcess.REPLICA);
    assertThat(files.log(NodeProcess.REPLICA)).hasContent("server has the key ''");
    assertThat(dir.resolve("logs/replica.log.1")).hasSize(8 << 20);
  }

  @Test
  void aStrangerWithTheIdOfAnEarlierSupervisorIsNotTheNode() throws Exception {
    Process stranger = new ProcessBuilder("cat").start();
    try {
      Files.createFile(Files.createDirectory(dir.resolve("run")).resolve("lock"));
      Files.writeString(dir.resolve("run/supervisor.pid"), stranger.pid() + "\n");
      assertThat(node.isRunning()).isFalse();
    } finally {
      stranger.destroy();
    }
  }

  @Test
  void systemdRunsOnlyTheDefaultFolder() throws Exception {
    Path usual = root.resolve("var/lib/ordinal-node");
    assertThat(unit.manages(usual)).isFalse();
    Files.createDirectories(root.resolve("run/systemd/system"));
    assertThat(unit.manages(usual)).isTrue();
    assertThat(unit.manages(dir)).isFalse();
  }

  @Test
  void theArchiveInstallsItsUnitAndRemovesIt() throws Exception {
    Path file = root.resolve("etc/systemd/system/ordinal-node.service");
    unit.enable(launcher);
    assertThat(file).content().contains("ExecStart=\"" + root + "/100%% ordinal\" node run");
    assertThat(root.resolve("systemctl.calls"))
        .hasContent("daemon-reload\nenable --now ordinal-node.service");
    unit.disable();
    assertThat(file).doesNotExist();
  }

  @Test
  void theUnitOfThePackageReplacesThatOfTheArchiveButNotOneOfTheOperator() throws Exception {
    Path file = root.resolve("etc/systemd/system").resolve(SystemdUnit.NAME);
    unit.enable(launcher);
    Files.createFile(
        Files.createDirectories(root.resolve("usr/lib/systemd/system")).resolve(SystemdUnit.NAME));
    unit.enable(launcher);
    assertThat(file).doesNotExist();

    Files.writeString(file, "[Service]\nExecStart=/usr/bin/ordinal node run\n");
    unit.enable(launcher);
    assertThat(file).exists();
  }

  @Test
  void theUnitOfThePackageIsOnlyEnabled() throws Exception {
    Files.createFile(
        Files.createDirectories(root.resolve("usr/lib/systemd/system")).resolve(SystemdUnit.NAME));
    unit.enable(launcher);
    assertThat(root.resolve("systemctl.calls")).hasContent("enable --now ordinal-node.service");
    assertThat(root.resolve("etc")).doesNotExist();
  }

  @Test
  void tasksThatAnAgentHasLeftGetTheWatchdog() throws Exception {
    Files.writeString(
        Files.createDirectory(dir.resolve("agent")).resolve("instance.fence"),
        "{\"boot\":\"b\",\"confirmedNanos\":7000000000}");
    start();
    await()
        .untilAsserted(() ->
            assertThat(dir.resolve("logs/watchdog.log")).content().contains("it watches " + dir));
  }
}
