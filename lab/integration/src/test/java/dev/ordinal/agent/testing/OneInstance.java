package dev.ordinal.agent.testing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A manager and one agent, with the means to run commands in its tasks. */
public final class OneInstance implements AutoCloseable {
  private final Http http = new Http();
  private final Path folder;
  private final Supplier<ContainerRuntime> runtime;
  private final TestManager manager;
  private final EcsClient ecs;
  private Agent agent;

  /** What a command has left. */
  public record Result(int code, String output, String errors) {}

  public OneInstance(Path folder, Supplier<ContainerRuntime> runtime) {
    this.folder = folder;
    this.runtime = runtime;
    this.manager = TestManager.start(folder.resolve("store"));
    this.ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    startAgent();
  }

  private void startAgent() {
    agent =
        new Agent(
            new ManagerClient(http.client(), channels(manager.port()).managers()),
            new Agent.Machine("default", 4_096, 4_000, List.of()),
            runtime.get(),
            Optional.of(folder.resolve("instance")));
    agent.start();
    until(() -> agent.awaitReady(Duration.ofMinutes(1)));
  }

  public static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }

  public void restartAgent() {
    agent.close();
    startAgent();
  }

  public Agent agent() {
    return agent;
  }

  public TestManager manager() {
    return manager;
  }

  public EcsClient ecs() {
    return ecs;
  }

  public ManagerChannels channels(int port) {
    return new ManagerChannels(
        http.client(), List.of(URI.create("http://127.0.0.1:" + port)), Optional.empty());
  }

  /** Registers {@code definition}, and returns the ARN of a running task that allows commands. */
  public String run(String definition) {
    String arn =
        ecs.call("RegisterTaskDefinition", definition)
            .at("/taskDefinition/taskDefinitionArn")
            .asString();
    String task =
        ecs.run(
            """
            {'taskDefinition': '%s', 'enableExecuteCommand': true,
             'tags': [{'key': 'team', 'value': 'shop'}]}
            """
                .formatted(arn));
    awaitStatus(task, "RUNNING");
    return task;
  }

  public void awaitStatus(String task, String status) {
    until(() -> describe(task).path("lastStatus").asString("").equals(status));
  }

  public JsonNode describe(String task) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task)).at("/tasks/0");
  }

  public static ExecRequest shell(String task, @Nullable String container, String script) {
    return new ExecRequest("default", task, container, List.of("sh", "-c", script), null);
  }

  public ExecSession start(ExecRequest request) throws IOException, InterruptedException {
    return ExecSession.start(channels(manager.port()), request);
  }

  /** Runs a script with an empty input. */
  public Result exec(String task, @Nullable String container, String script)
      throws IOException, InterruptedException {
    return finish(start(shell(task, container, script)), "");
  }

  /** Texts have one character for each byte. */
  public static Result finish(ExecSession session, String input)
      throws IOException, InterruptedException {
    try (session) {
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      ByteArrayOutputStream errors = new ByteArrayOutputStream();
      session.feed(new ByteArrayInputStream(input.getBytes(StandardCharsets.ISO_8859_1)));
      int code = session.awaitExit(output, errors);
      return new Result(
          code,
          output.toString(StandardCharsets.ISO_8859_1),
          errors.toString(StandardCharsets.ISO_8859_1));
    }
  }

  @Override
  public void close() {
    agent.close();
    manager.close();
    http.close();
  }
}
