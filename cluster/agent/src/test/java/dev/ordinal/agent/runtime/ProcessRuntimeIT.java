package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.output.PrivateFolders;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessRuntimeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** Leaves its parent, its session and its variables, and prints its ID. */
  private static final String DETACH = "(setsid env -i /bin/sleep 600 & echo $!); ";

  @TempDir private Path folder;
  private ProcessRuntime runtime;

  @BeforeEach
  void open() {
    runtime = new ProcessRuntime(folder, PATIENCE);
  }

  @AfterEach
  void close() {
    runtime.close();
  }

  private static RunningContainer start(ProcessRuntime runtime, PayloadMessage.OfTask task)
      throws Exception {
    return runtime.sandbox(task).start(task.containers().getFirst());
  }

  private RunningContainer start(String fields, String... command) throws Exception {
    return start(runtime, task("id", "{}", container(fields, command)));
  }

  @Test
  void onlyAStandInTakesAContainerThatNeedsItsImage() throws Exception {
    PayloadMessage.OfTask job =
        task("job", "{'family': 'image-0123456789abcdef'}", container("{}", "true"));
    for (PayloadMessage.OfTask each : List.of(job, task("bare", "{}", container("{}")))) {
      PayloadMessage.OfContainer main = each.containers().getFirst();
      assertThatThrownBy(() -> runtime.sandbox(each).pull(main))
          .hasMessageContaining("needs its image any");
      try (ProcessRuntime standIn = new ProcessRuntime(folder, PATIENCE).asStandIn()) {
        assertThat(standIn.sandbox(each).pull(main)).isEmpty();
      }
    }
  }

  private List<String> output() throws IOException {
    Path file = folder.resolve("id/main/output");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private List<String> outputOf(String fields, String... command) throws Exception {
    Integer code = start(fields, command).awaitExit(_ -> {}).code();
    assertThat(code).as(output().toString()).isZero();
    return output();
  }

  private String awaitFirstLine() throws IOException {
    await().until(() -> !output().isEmpty());
    return output().getFirst();
  }

  /** A zombie counts as ended: only its new parent can remove it. */
  private static void awaitEnd(String process) {
    await()
        .until(() ->
            ProcessHandle.of(Long.parseLong(process)).flatMap(it -> it.info().command()).isEmpty());
  }

  private static void assumeUtilLinux() {
    assumeThat(HostPrograms.find("prlimit")).as("skipped: needs util-linux").isPresent();
  }

  @Test
  void aProcessHasOnlyItsOwnVariablesAndTheyStayText() throws Exception {
    assertThat(outputOf("{'environment': {'a.b': '$(id) `id` \"; *'}}", "env"))
        .containsExactlyInAnyOrder(
            "a.b=$(id) `id` \"; *",
            "PATH=" + HostPrograms.PATH,
            "HOME=" + folder.resolve("id/main"));
  }

  @Test
  void aTrialFailsOnlyIfNoProcessCanStart() throws Exception {
    assertThat(runtime.tryStart(Optional.empty())).isEmpty();
    assertThat(folder).isEmptyDirectory();
    try (ProcessRuntime broken =
        new ProcessRuntime(Files.createFile(folder.resolve("file")), PATIENCE)) {
      assertThat(broken.tryStart(Optional.empty())).isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void aFailureOnAPortOfAnotherProgramIsTheMachinesFault(String command, boolean isFault)
      throws Exception {
    try (ServerSocket foreign = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String fields =
          "{'portMappings': [{'containerPort': 80, 'hostPort': %d}]}"
              .formatted(foreign.getLocalPort());
      assertThat(start(fields, command).awaitExit(_ -> {}).fault())
          .isEqualTo(isFault ? MachineFault.INSTANCE : null);
    }
  }

  @Test
  void aProcessWithoutGpusSeesNoneOfItsInstance() throws Exception {
    runtime = new ProcessRuntime(folder, PATIENCE, OutputStore.in(folder), true);
    assertThat(outputOf("{'environment': {'CUDA_VISIBLE_DEVICES': '0'}}", "env"))
        .contains("CUDA_VISIBLE_DEVICES=");
  }

  @Test
  void otherUsersCannotReadOutputAlsoOfAnOlderAgent() throws Exception {
    outputOf("{}", "echo", "secret");
    List<Path> closed = List.of(folder.resolve(".logs"), folder.resolve("id/main"));
    assertThat(Files.getPosixFilePermissions(folder.resolve("id/main/output")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    for (Path each : closed) {
      assertThat(Files.getPosixFilePermissions(each))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    new ProcessRuntime(folder, PATIENCE).close();
    for (Path each : closed) {
      assertThat(Files.getPosixFilePermissions(each))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void itsInputIsEmpty() throws Exception {
    assertThat(outputOf("{}", "cat")).isEmpty();
  }

  @Test
  void itHasItsWorkingDirectoryAndUlimits() throws Exception {
    assumeUtilLinux();
    String fields =
        """
        {'config': {'WorkingDir': '/usr'},
         'hostConfig': {'Ulimits': [{'Name': 'nofile', 'Soft': 100, 'Hard': 200}]}}
        """;
    assertThat(outputOf(fields, "sh", "-c", "pwd; ulimit -Sn; ulimit -Hn"))
        .containsExactly("/usr", "100", "200");
  }

  @ParameterizedTest
  @CsvSource({"nobody, 65534 65534", "4711, 4711 4711", "4711:42, 4711 42", "nobody:root, 65534 0"})
  void itRunsAsItsUserWhoCanWriteToItsFolderButNotReplaceTheOutput(String user, String ids)
      throws Exception {
    assumeUtilLinux();
    assumeThat(System.getProperty("user.name")).as("skipped: needs root").isEqualTo("root");
    String script = "echo $(id -u) $(id -G); touch own && ! rm -f output 2>/dev/null";
    assertThat(outputOf("{'config': {'User': '%s'}}".formatted(user), "sh", "-c", script))
        .containsExactly(ids);
  }

  /** The loader of each program that has the variable complains about the missing library. */
  @Test
  void noProgramThatRunsAsRootHasTheVariablesOfAnotherUser() throws Exception {
    assumeUtilLinux();
    assumeThat(System.getProperty("user.name")).as("skipped: needs root").isEqualTo("root");
    String fields =
        """
        {'config': {'User': 'nobody'},
         'environment': {'LD_PRELOAD': '/no/such.so', '-a.b': '${PATH} #\\\\c "', 'EMPTY': ''}}
        """;
    List<String> output = outputOf(fields, "env");
    assertThat(output).filteredOn(line -> line.contains("ld.so")).hasSize(1);
    assertThat(output)
        .filteredOn(line -> !line.contains("ld.so"))
        .containsExactlyInAnyOrder(
            "LD_PRELOAD=/no/such.so",
            "-a.b=${PATH} #\\c \"",
            "EMPTY=",
            "PATH=" + HostPrograms.PATH,
            "HOME=" + folder.resolve("id/main"));
  }

  @Test
  void theProgramOfAnotherUserMayLookLikeAVariable() throws Exception {
    assumeUtilLinux();
    assumeThat(System.getProperty("user.name")).as("skipped: needs root").isEqualTo("root");
    Path program = Files.createSymbolicLink(folder.resolve("a=b"), Path.of("/bin/sh"));
    Files.setAttribute(folder, "unix:mode", 0b111_101_101);
    assertThat(outputOf("{'config': {'User': 'nobody'}}", program.toString(), "-c", "echo ran"))
        .containsExactly("ran");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5353})
  void bothProtocolsOfAPortAreReportedWhereTheProcessListens(int tcpPort) throws Exception {
    String fields =
        """
        {'portMappings': [{'containerPort': 53, 'hostPort': %d, 'protocol': 'tcp'},
                          {'containerPort': 53, 'hostPort': 0, 'protocol': 'udp'}]}
        """
            .formatted(tcpPort);
    RunningContainer dns = start(fields, "sh", "-c", "echo $PORT_53");
    int told = Integer.parseInt(awaitFirstLine());
    assertThat(dns.start().bindings())
        .extracting(NetworkBinding::hostPort)
        .containsExactly(told, told);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'config': {'User': 'no-such-user'}} | user 'no-such-user'
          {'config': {'User': '--help'}} | user '--help'
          {'config': {'User': 'nobody:no-such-group'}} | user 'nobody:no-such
          {'config': {'WorkingDir': '/no/such'}} | workingDirectory '/no/
          {'hostConfig': {'Ulimits': [{'Name': 'core', 'Soft': 2, 'Hard': 1}]}} | ulimits core=2:1
          {'environment': {'A=B': 'hidden'}} | invalid name 'A=B'
          {'environment': {'A': 'hidden\\u0000'}} | variable A
          """)
  void aFieldThatCannotBeObeyedIsNamed(String fields, String reason) {
    assertThatThrownBy(() -> start(fields, "true"))
        .isInstanceOf(StartFailed.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("hidden");
  }

  private static ProcessRuntime tagging(Path folder, boolean byMarks) {
    return new ProcessRuntime(
        folder,
        PATIENCE,
        OutputStore.in(folder),
        false,
        byMarks ? ProcessMarks::find : ProcessTags::best);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAIN", "IFS", "PWD", "OLDPWD", "OPTIND", "PS1", "SHLVL", "ENV", "_"})
  void noShellChangesOrAddsAVariable(String name) throws Exception {
    assertThat(outputOf("{'environment': {'%s': '$(id) *'}}".formatted(name), "env"))
        .hasSize(3)
        .contains(name + "=$(id) *");
  }

  @Test
  void itLeadsASessionAndHasNoFileOfTheAgent() throws Exception {
    assumeUtilLinux();
    String script = "ls /proc/$$/fd; test $(cut -d ' ' -f 6 /proc/$$/stat) = $$";

    assertThat(outputOf("{}", "sh", "-c", script)).containsExactly("0", "1", "2");
  }

  @Test
  void aCommandThatTheKernelRefusesFailsToStart() {
    assertThatThrownBy(() -> start("{}", "true", "x".repeat(8 << 20)))
        .isInstanceOf(StartFailed.class);
    assertThatThrownBy(() -> start("{}", "true", "a\0b")).hasMessageContaining("null character");
  }

  @Test
  void itsCgroupHoldsAChildThatChangesItsLimitsAndGoesWithIt() throws Exception {
    assumeThat(ProcessCgroups.find()).as("skipped: needs a cgroup of its own").isPresent();

    awaitEnd(outputOf("{}", "prlimit", "--locks=7", "sh", "-c", DETACH).getFirst());

    Path group = Path.of(Files.readAllLines(folder.resolve("id/main/process")).getLast());
    assertThat(group.getParent()).exists();
    runtime.close();
    await().until(() -> Files.notExists(group.getParent()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDetachedChildEndsWithItsContainerAndNoOtherProcessDoes(boolean byMarks) throws Exception {
    runtime = tagging(folder, byMarks);
    assumeUtilLinux();
    RunningContainer other = start(runtime, task("other", "{}", container("{}")));
    awaitEnd(outputOf("{}", "sh", "-c", DETACH).getFirst());
    other.stop();
    assertThat(other.awaitExit(_ -> {}).code()).as("by SIGTERM, not SIGKILL").isEqualTo(143);
  }

  /** An agent with one task, to be killed. */
  static final class Doomed {
    private Doomed() {}

    static void main(String[] arguments) throws Exception {
      var task = task("id", "{}", container("{}", "sh", "-c", DETACH + "sleep 600"));
      var _ =
          start(tagging(Path.of(arguments[0]), Boolean.getBoolean("marks")), task)
              .awaitExit(_ -> {});
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDetachedChildEndsWhenTheAgentIsKilled(boolean byMarks) throws Exception {
    assumeUtilLinux();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process agent =
        new ProcessBuilder(
                java,
                "-Dmarks=" + byMarks,
                "-cp",
                classes,
                Doomed.class.getName(),
                folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String child;
    try {
      child = awaitFirstLine();
    } finally {
      agent.destroyForcibly();
    }
    awaitEnd(child);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextAgentKillsWhatIsLeft(boolean byMarks) throws Exception {
    runtime = tagging(folder, byMarks);
    assumeUtilLinux();
    var task = task("id", "{}", container("{}", "sh", "-c", DETACH + "sleep 600"));
    start(runtime, task);
    String child = awaitFirstLine();
    try (ProcessRuntime next = new ProcessRuntime(folder, PATIENCE)) {
      assertThat(next.sandbox(task).find(task.containers().getFirst()))
          .contains(new VanishedContainer());
      awaitEnd(child);
    }
  }

  @Test
  void aProcessThatIgnoresTheSignalIsKilledAfterItsStopTimeout() throws Exception {
    RunningContainer deaf =
        start("{'stopTimeout': 0}", "sh", "-c", "trap '' TERM; echo; sleep 600");
    awaitFirstLine();
    deaf.stop();
    assertThat(deaf.awaitExit(_ -> {}).code()).isEqualTo(137);
  }

  @ParameterizedTest
  @CsvSource({
    "test $A = b, 60000, HEALTHY",
    "exit 1, 60000, UNHEALTHY",
    "sleep 600, 10, UNHEALTHY"
  })
  void aHealthCheckRunsWithTheVariablesOfItsContainer(
      String check, long timeoutMillis, HealthStatus expected) throws Exception {
    String fields =
        """
        {'environment': {'A': 'b'}, 'config': {'Healthcheck':
          {'Test': ['CMD-SHELL', '%s'], 'Interval': 1000000, 'Timeout': %d000000, 'Retries': 1}}}
        """
            .formatted(check, timeoutMillis);
    List<HealthStatus> results = new ArrayList<>();
    var _ =
        start(fields)
            .awaitExit(health -> {
              results.add(health);
              runtime.close();
            });
    assertThat(results).startsWith(expected);
  }

  @Test
  void inModeAwsvpcAContainerLearnsThePortsOfTheOthers() throws Exception {
    var task =
        task(
            "id",
            "{'networkMode': 'awsvpc'}",
            container("{}", "sh", "-c", "echo $PORT_80"),
            container("{'name': 'web', 'portMappings': [{'containerPort': 80, 'hostPort': 0}]}"));
    TaskSandbox sandbox = runtime.sandbox(task);
    var _ = sandbox.start(task.containers().getFirst()).awaitExit(_ -> {});
    NetworkBinding port = sandbox.start(task.containers().getLast()).start().bindings().getFirst();
    assertThat(output()).containsExactly(Integer.toString(port.hostPort()));
    runtime.close();
    sandbox.release();
  }

  private void age(String task) throws IOException {
    FileTime old = FileTime.from(Instant.now().minus(Duration.ofHours(25)));
    try (Stream<Path> files = Files.walk(folder.resolve(task))) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, old);
      }
    }
  }

  @Test
  void theFolderOfATaskGoesADayAfterItsEnd() throws Exception {
    for (String id : List.of("old", "new", "silent", "running")) {
      start(runtime, task(id, "{}", container("{}", "true")));
    }
    Files.writeString(folder.resolve("instance"), "arn");
    for (String ended : List.of("old", "new")) {
      runtime.sandbox(task(ended, "{}", container("{}"))).release();
    }
    for (String aged : List.of("old", "silent", "running", "instance", ".logs")) {
      age(aged);
    }
    TaskSandbox silent = runtime.sandbox(task("silent", "{}", container("{}")));
    silent.release();
    runtime.sweep(Instant.now());
    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder("silent", "new", "running", "instance", ".logs");
  }

  @Test
  void onlyTheLatestFoldersStayThatTheirTasksHaveNotUsed() throws Exception {
    for (String id : List.of("unused", "used", "unreported", "latest")) {
      start(runtime, task(id, "{}", container("{}", "true")));
      runtime.sandbox(task(id, "{}", container("{}"))).release();
    }
    Files.createFile(
        PrivateFolders.subfolders(folder.resolve("used")).getFirst().resolve("result"));
    List.of("unused", "used", "latest").forEach(runtime::forget);
    IntStream.range(1, TaskFolders.UNUSED_MAX).forEach(number -> runtime.forget("t" + number));
    runtime.sweep(Instant.now());
    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder("used", "unreported", "latest", ".logs");
  }

  @Test
  void tasksThatDoNotListenYetGetDifferentPorts() throws Exception {
    String ports = "{'portMappings': [{'containerPortRange': '1-100', 'hostPort': 0}]}";
    List<NetworkBinding> bindings = new ArrayList<>();
    List<TaskSandbox> sandboxes = new ArrayList<>();
    try (ProcessRuntime other = new ProcessRuntime(folder, PATIENCE)) {
      for (int id = 0; id < 10; id++) {
        var task = task("t" + id, "{}", container(ports));
        sandboxes.add((id % 2 == 0 ? runtime : other).sandbox(task));
        bindings.addAll(sandboxes.getLast().start(task.containers().getFirst()).start().bindings());
      }
    }
    runtime.close();
    for (TaskSandbox sandbox : sandboxes) {
      sandbox.release();
    }
    assertThat(bindings)
        .extracting(NetworkBinding::hostPort)
        .hasSize(1_000)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCountersHaveTheMemoryAndTheTimeOfChildren(boolean byMarks) throws Exception {
    runtime.close();
    runtime =
        new ProcessRuntime(
            folder,
            PATIENCE,
            runtime.output(),
            false,
            byMarks ? ProcessMarks::find : ProcessTags::best);
    // The kernel ends the loop after one second of processor time.
    RunningContainer running =
        start(
            "{}",
            "sh",
            "-c",
            "(ulimit -t 1; while :; do :; done); dd if=/dev/zero bs=100M count=1 | sleep 600");
    RunningContainer.Gauge gauge = running.gauge().orElseThrow();

    UseCounters live =
        await()
            .atMost(PATIENCE)
            .until(
                gauge::read, read -> read.filter(it -> it.memoryBytes() >= 100 << 20).isPresent())
            .orElseThrow();

    assertThat(live.memoryBytes() >> 20).isLessThan(110);
    assertThat(live.peakBytes() >> 20).isBetween(100L, 110L);
    assertThat(live.cpuNanos()).isGreaterThan(800_000_000);
  }

  @Test
  void thePeakHasMemoryThatWasFreed() throws Exception {
    String script = "text=$(head -c 50M /dev/zero | tr '\\0' a); unset text; sleep 600; exit";
    RunningContainer.Gauge gauge = start("{}", "sh", "-c", script).gauge().orElseThrow();

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> {
          UseCounters live = assertThat(gauge.read()).isPresent().actual().orElseThrow();
          assertThat(live.memoryBytes() >> 20).isLessThan(25);
          assertThat(live.peakBytes() >> 20).isGreaterThanOrEqualTo(50);
        });
  }
}
