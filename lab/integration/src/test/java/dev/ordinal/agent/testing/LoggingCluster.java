package dev.ordinal.agent.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.output.OutputLimits;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An agent that runs processes, its manager, and a second manager through which tests read. */
public final class LoggingCluster implements AutoCloseable {
  private final Path folder;
  private final Http http = new Http();
  private final TestManager manager;
  private final Manager other;
  private final EcsClient ecs;
  private Agent agent;

  public LoggingCluster(Path folder) throws InterruptedException {
    this.folder = folder;
    this.manager = TestManager.start(folder.resolve("store"));
    this.other = manager.another();
    this.ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    this.agent = ready("default", runtime(), Optional.of(folder.resolve("instance")));
  }

  private ProcessRuntime runtime() {
    return new ProcessRuntime(folder.resolve("tasks"), Duration.ZERO, output());
  }

  /** The agent's files, as a new agent would find them. */
  public OutputStore output() {
    return new OutputStore(folder.resolve("logs"), OutputLimits.ofMib(2, 100));
  }

  /** Starts another agent; the caller closes it. */
  public Agent ready(String cluster, ContainerRuntime runtime, Optional<Path> identity)
      throws InterruptedException {
    Agent started =
        new Agent(calls(), new Agent.Machine(cluster, 1_024, 1_000, List.of()), runtime, identity);
    started.start();
    assertThat(started.awaitReady(Duration.ofMinutes(2))).isTrue();
    return started;
  }

  public ManagerClient calls() {
    return new ManagerClient(http.client(), List.of(uri(manager.port())));
  }

  public void stopAgent() {
    agent.close();
    await()
        .until(() ->
            ecs.call("ListContainerInstances", "{'filter': 'agentConnected == true'}")
                .path("containerInstanceArns")
                .isEmpty());
  }

  public void startAgent() throws InterruptedException {
    agent = ready("default", runtime(), Optional.of(folder.resolve("instance")));
  }

  public TestManager manager() {
    return manager;
  }

  public EcsClient ecs() {
    return ecs;
  }

  /** The manager that the agent is not connected to. */
  public URI endpoint() {
    return uri(other.port());
  }

  public Http http() {
    return http;
  }

  public static URI uri(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  /** Registers a family whose container {@code main} logs to the group of the same name. */
  public void define(String family, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(family + ".sh"), script);
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%1$s', 'containerDefinitions': [{'name': 'main', 'image': 'any', 'memory': 8,
         'command': ['sh', '%2$s'], 'logConfiguration': {'logDriver': 'awslogs',
         'options': {'awslogs-group': '%1$s', 'awslogs-stream-prefix': 'p'}}}]}
        """
            .formatted(family, file));
  }

  /** Starts a task in the group {@code job:FAMILY}, and returns its ID. */
  public String run(String family) {
    String arn = ecs.run("{'taskDefinition': '%1$s', 'group': 'job:%1$s'}".formatted(family));
    return Realm.name(Realm.Kind.TASK, arn);
  }

  public String awaitStopped(String task) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task))
                .at("/tasks/0/lastStatus")
                .asString()
                .equals("STOPPED"));
    return task;
  }

  public LogReader open(LogQuery query) throws IOException, InterruptedException {
    return LogReader.open(
        new ManagerChannels(http.client(), List.of(endpoint()), Optional.empty()), query);
  }

  /** All entries, each as its source and its bytes. */
  public List<String> read(LogQuery query) throws IOException, InterruptedException {
    return all(open(query));
  }

  public static List<String> all(LogReader opened) throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>();
    try (LogReader reader = opened) {
      for (var entry = reader.next(); entry.isPresent(); entry = reader.next()) {
        lines.add(entry.get().source() + " " + new String(entry.get().bytes(), ISO_8859_1));
      }
    }
    return lines;
  }

  @Override
  public void close() {
    agent.close();
    other.close();
    manager.close();
    http.close();
  }
}
