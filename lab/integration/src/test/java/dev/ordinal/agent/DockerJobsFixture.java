package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.BatchScheduler;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs jobs in a real Docker engine, from an image with an open folder and a VOLUME. */
abstract class DockerJobsFixture {
  @TempDir private Path folder;
  @AutoClose final TestEngine engine = new TestEngine();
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

  String verb(CommandLine line, String verb, String... arguments) {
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

  void submit(String job, String share, String script) {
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

  Task awaitEnd(String job) {
    OneInstance.until(() ->
        store.current().tasks("default", "job:" + job).stream()
            .anyMatch(task -> task.progress().isStopped()));
    return store.current().tasks("default", "job:" + job).getFirst();
  }

  List<String> outputOf(String job, String share, String script)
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
}
