package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Quantiles;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.model.Task;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Jobs of the share exams, which has a sandbox, beside plain ones in a real Docker engine. */
@Tag("docker")
class DockerSandboxIT {
  /** It prints the name of each thing that it can do. */
  private static final String ATTEMPTS =
      """
      try() { if sh -c "$2" >/dev/null 2>&1; then echo "can $1"; fi; }
      try "be root" 'id -G | grep -qw 0 || [ $(id -u) = 0 ]'
      try "have capabilities" 'grep ^Cap /proc/self/status | grep -qv 0000000000000000'
      try "gain privileges" 'grep -q "NoNewPrivs:.0" /proc/self/status'
      try "change an owner" 'touch /tmp/own && chown 5 /tmp/own'
      try "use a network" 'grep -q 00000000 /proc/net/route'
      try "write the image" 'touch /open/file'
      for folder in /tmp /dev/shm /data; do
        try "write a little to $folder" "dd if=/dev/zero of=$folder/file bs=1M count=1"
        try "write much to $folder" "dd if=/dev/zero of=$folder/file bs=1M count=9"
        rm -f $folder/file
      done
      try "start many processes" 'for i in $(seq 60); do sleep 600 & done'
      echo done
      """;

  private static final int PAIRS = 30;

  @TempDir private Path folder;
  @AutoClose private final TestEngine engine = new TestEngine();
  private OneInstance cluster;
  private ClusterStore store;
  private BatchScheduler jobs;

  @BeforeEach
  void start() throws IOException {
    Path context = Files.createDirectory(folder.resolve("image"));
    Files.writeString(
        context.resolve("Dockerfile"),
        "FROM " + TestEngine.IMAGE + "\nRUN mkdir -m 777 /open /data\nVOLUME /data/\n");
    TestEngine.docker("build", "--network", "none", "--tag", engine.name(), context.toString());
    cluster = new OneInstance(folder, () -> engine.runtime(ImagePull.NEVER, folder));
    store = ClusterStore.connect(cluster.manager().storeAddresses(), "test");
    jobs = BatchScheduler.on(store, cluster.manager().realm());
    cluster
        .ecs()
        .call(
            "RegisterTaskDefinition",
            """
            {'family': '%1$s',
             'containerDefinitions': [{'name': 'c', 'image': '%1$s', 'memory': 128}]}
            """
                .formatted(engine.name()));
  }

  @AfterEach
  void close() {
    jobs.close();
    store.close();
    cluster.close();
    TestEngine.docker("rmi", "--force", engine.name());
  }

  private String verb(CommandLine line, String verb, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    String[] words =
        Stream.concat(
                Stream.of(verb, "--manager", "http://127.0.0.1:" + cluster.manager().port()),
                Stream.of(arguments))
            .toArray(String[]::new);
    assertThat(line.setOut(out).setErr(out).execute(words)).as("%s", text).isZero();
    return text.toString();
  }

  private void submit(String job, String share, String script) {
    verb(
        BatchMain.commandLine(),
        "submit",
        job,
        engine.name(),
        "--share",
        share,
        "--",
        "sh",
        "-c",
        script);
  }

  private Task awaitEnd(String job) {
    OneInstance.until(() ->
        store.current().tasks("default", "job:" + job).stream()
            .anyMatch(task -> task.progress().isStopped()));
    return store.current().tasks("default", "job:" + job).getFirst();
  }

  private List<String> outputOf(String job, String share, String script)
      throws IOException, InterruptedException {
    submit(job, share, script);
    Task task = awaitEnd(job);
    assertThat(task.progress().containers().getFirst().exitCode())
        .as("%s", task.progress())
        .isZero();
    StringBuilder output = new StringBuilder();
    try (LogReader logs =
        LogReader.open(
            cluster.channels(cluster.manager().port()),
            LogQuery.of("default", task.id()).following())) {
      for (Optional<LogEntry> entry = logs.next(); entry.isPresent(); entry = logs.next()) {
        if (entry.get().source() == LogSource.STDOUT) {
          output.append(new String(entry.get().bytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return output.toString().lines().toList();
  }

  @Test
  void aSandboxedJobFailsAtEachForbiddenThingThatAPlainOneCanDo() throws Exception {
    verb(
        ClusterMain.line(),
        "sandbox",
        "exams",
        "on",
        "--disk",
        "8",
        "--processes",
        "32",
        "--runtime",
        "runc");

    assertThat(outputOf("plain", "default", ATTEMPTS))
        .contains(
            "can be root",
            "can have capabilities",
            "can gain privileges",
            "can change an owner",
            "can use a network",
            "can write the image",
            "can write much to /tmp",
            "can write much to /dev/shm",
            "can write much to /data",
            "can start many processes");
    assertThat(outputOf("sandboxed", "exams", ATTEMPTS))
        .containsExactly(
            "can write a little to /tmp",
            "can write a little to /dev/shm",
            "can write a little to /data",
            "done");
  }

  @Test
  void onlyAnInstanceWithTheNamedRuntimeGetsTheJob() {
    verb(ClusterMain.line(), "sandbox", "exams", "on", "--runtime", "missing");
    submit("held", "exams", "sleep 600");
    OneInstance.until(() -> verb(ClusterMain.line(), "why", "held").contains("runtime.missing"));

    // Every engine has this second name for runc.
    verb(ClusterMain.line(), "sandbox", "exams", "--runtime", "io.containerd.runc.v2");

    OneInstance.until(() -> !engine.containers().isEmpty());
    assertThat(
            TestEngine.docker(
                "inspect", "--format", "{{.HostConfig.Runtime}}", engine.containers().getFirst()))
        .containsExactly("io.containerd.runc.v2");
  }

  /** Prints the median time from the submission of a job to its first command. */
  @Test
  @Tag("speed")
  void measuresTheStartInAlternatingRuns() throws Exception {
    verb(ClusterMain.line(), "sandbox", "exams", "on");
    SortedMap<String, List<Long>> millis = new TreeMap<>();
    for (int i = -3; i < PAIRS; i++) {
      for (String share : List.of("default", "exams")) {
        String job = share + i;
        long started =
            Long.parseLong(outputOf(job, share, "bash -c 'echo ${EPOCHREALTIME/./}'").getFirst())
                / 1_000;
        Task task = awaitEnd(job);
        if (i >= 0) {
          millis
              .computeIfAbsent(share, _ -> new ArrayList<>())
              .add(started - Objects.requireNonNull(task.setup().request().queuedAt()).millis());
        }
      }
    }
    millis.forEach((share, all) ->
        System.out.printf(
            "share %s: median %.0f ms of %d starts%n",
            share, Quantiles.median().compute(all), all.size()));
  }
}
