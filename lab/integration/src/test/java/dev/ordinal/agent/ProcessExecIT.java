package dev.ordinal.agent;

import static dev.ordinal.agent.testing.OneInstance.finish;
import static dev.ordinal.agent.testing.OneInstance.shell;
import static dev.ordinal.agent.testing.OneInstance.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.exec.ExecService;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.testing.EcsClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Commands and metadata of tasks that run as processes, and what a manager admits. */
class ProcessExecIT extends ExecContract {
  private static final String ONE =
      "{'family': 'one', 'containerDefinitions': [{'name': 'app', 'image': 'any', 'memory': 8}]}";

  private OneInstance cluster;
  private String task;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster =
        new OneInstance(
            folder,
            () -> new ProcessRuntime(folder.resolve("tasks"), Duration.ofSeconds(1)).asStandIn());
    task =
        cluster.run(
            "{'family': 'site', 'cpu': '512', 'containerDefinitions': %s}"
                .formatted(CONTAINERS.formatted("any")));
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Override
  OneInstance cluster() {
    return cluster;
  }

  @Override
  String task() {
    return task;
  }

  @Test
  void aSignedCallerReachesTheAgentThroughAnotherManagerWhichWritesAuditLines() throws Exception {
    Logger log = (Logger) LoggerFactory.getLogger(ExecService.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.setLevel(Level.INFO);
    log.addAppender(lines);
    try (Manager other = cluster.manager().another(Map.of("ann", "secret"))) {
      ManagerChannels unsigned = cluster.channels(other.port());
      ExecRequest request = shell(task, "app", "echo far\n");
      assertThatThrownBy(() -> ExecSession.start(unsigned, request))
          .isInstanceOf(IOException.class);
      ManagerChannels signed = signed(other);
      assertThat(finish(ExecSession.start(signed, request), "").output()).isEqualTo("far\n");
      assertThatThrownBy(() -> ExecSession.start(signed, shell(task, "none", "true")))
          .isInstanceOf(IOException.class);
      ExecRequest missing = new ExecRequest("default", task, "app", List.of("nosuch"), null);
      assertThatThrownBy(() -> ExecSession.start(signed, missing)).isInstanceOf(IOException.class);
      until(() ->
          List.copyOf(lines.list).stream()
              .anyMatch(line -> String.valueOf(line.getKeyValuePairs()).contains("exit code 0")));
    } finally {
      log.detachAppender(lines);
    }
    assertThat(List.copyOf(lines.list))
        .map(line -> line.getMessage() + line.getKeyValuePairs())
        .noneMatch(line -> line.contains("\n"))
        .anySatisfy(line ->
            assertThat(line).contains("exec admitted", "ann", "127.0.0.1", task, "echo far"))
        .anySatisfy(line -> assertThat(line).contains("exec refused", "ann", "no container"))
        .anySatisfy(line -> assertThat(line).contains("exec ended", "not an executable file"));
  }

  private ManagerChannels signed(Manager manager) {
    ManagerChannels plain = cluster.channels(manager.port());
    return new ManagerChannels(
        plain.http(), plain.managers(), Optional.of(new Signer("ann", "secret", "us-east-1")));
  }

  @Test
  void aValidHandshakeWithoutAFreshProofOfTheKeyRunsNothing() throws Exception {
    ExecRequest request = shell(task, "app", "cat");
    try (Manager other = cluster.manager().another(Map.of("ann", "secret"));
        MessageChannel first = signed(other).open(ExecRequest.KIND, request);
        MessageChannel second = signed(other).open(ExecRequest.KIND, request)) {
      assertThat(ExecMessage.parse(first.receive().orElseThrow()))
          .isInstanceOf(ExecMessage.Challenge.class)
          .isNotEqualTo(ExecMessage.parse(second.receive().orElseThrow()));
      first.send(new ExecMessage.Proof(ByteString.copyFrom(new byte[32])).toBytes());
      second.send(new ExecMessage.InputEnd().toBytes());
      assertThatThrownBy(first::receive).hasMessageContaining("has not signed the challenge");
      assertThatThrownBy(second::receive).hasMessageContaining("has not signed the challenge");
    }
  }

  @Test
  void aWebPageCanBeNeitherACallerNorAnAgent() throws Exception {
    String instance = cluster.describe(task).path("containerInstanceArn").asString();
    ManagerChannels manager = cluster.channels(cluster.manager().port());
    for (String path :
        List.of(
            "/channels?request=0",
            "/acs/ws?ordinalChannels=1&clusterArn=default&containerInstanceArn=" + instance)) {
      HttpRequest request =
          HttpRequest.newBuilder(manager.managers().getFirst().resolve(path))
              .version(HttpClient.Version.HTTP_1_1)
              .header("Origin", "https://example.com")
              .build();
      assertThat(manager.http().send(request, HttpResponse.BodyHandlers.ofString()).body())
          .contains("A web page cannot");
    }
  }

  @Test
  void refusalsSayWhatToDo() {
    assertThatThrownBy(() -> cluster.exec(task, null, "true"))
        .hasMessageContaining("--container with one of: app, side");
    assertThatThrownBy(
            () -> cluster.start(new ExecRequest("default", task, "app", List.of("nosuch"), null)))
        .hasMessageContaining("'nosuch' is not an executable file");
    cluster.ecs().call("RegisterTaskDefinition", ONE);
    String closed = cluster.ecs().run("{'taskDefinition': 'one'}");
    cluster.awaitStatus(closed, "RUNNING");
    assertThatThrownBy(() -> cluster.exec(closed, null, "true"))
        .hasMessageContaining("--enable-execute-command");
  }

  @Test
  void aCommandAndTheMetadataEndWithTheirTask() throws Exception {
    String own = cluster.run(ONE);
    String uri = uri(own);
    ExecSession session = cluster.start(shell(own, null, "sleep 600"));
    cluster.ecs().call("StopTask", "{'task': '%s'}".formatted(own));
    assertThat(finish(session, "").code()).isEqualTo(137);
    cluster.awaitStatus(own, "STOPPED");
    assertThatThrownBy(() -> cluster.exec(own, null, "true")).hasMessageContaining("is running");
    until(() -> get(uri).statusCode() == 404);
  }

  @Test
  void anInstanceRunsALimitedNumberOfCommandsAndTakesMoreWhenTheyEnd() throws Exception {
    List<ExecSession> open = new ArrayList<>();
    try {
      until(() -> opens(open) && open.size() == ExecSessions.SESSIONS_MAX);
      assertThatThrownBy(() -> cluster.exec(task, "app", "true")).hasMessageContaining("its limit");
    } finally {
      open.forEach(ExecSession::close);
    }
    open.clear();
    until(() -> opens(open) && open.size() == ExecSessions.SESSIONS_MAX);
    for (ExecSession session : open) {
      assertThat(finish(session, "").code()).isZero();
    }
  }

  /** The places of ended sessions become free a moment later. */
  private boolean opens(List<ExecSession> open) throws InterruptedException {
    try {
      return open.add(cluster.start(shell(task, "app", "cat")));
    } catch (IOException full) {
      return false;
    }
  }

  @Test
  void aSimulatedInstanceRefusesCommands(@TempDir Path folder) {
    try (OneInstance simulated =
        new OneInstance(folder, () -> new SimulatedRuntime(ContainerLifetime.ENDLESS))) {
      String own = simulated.run(ONE);
      assertThatThrownBy(() -> simulated.exec(own, null, "true"))
          .hasMessageContaining("only simulates");
    }
  }

  @Test
  void aTaskSaysThatItsPortIsNotBoundToOneAddressInTheHostsNetwork(@TempDir Path folder) {
    try (OneInstance simulated =
        new OneInstance(folder, () -> new SimulatedRuntime(ContainerLifetime.ENDLESS))) {
      String own =
          simulated.run(
              """
              {'family': 'db', 'networkMode': 'host', 'containerDefinitions': [
                {'name': 'db', 'image': 'any', 'memory': 8, 'portMappings': [{'containerPort': 80}],
                 'dockerLabels': {'ordinal.host-addresses': '80/tcp=::1'}}]}
              """);
      assertThat(simulated.describe(own).path("attributes").toString())
          .contains("dockerLabels.ordinal.host-addresses");
    }
  }

  @Test
  void aProcessReadsItsMetadataTagsAndStatistics() throws Exception {
    String uri = uri(task);
    assertThat(uri).matches("http://127.0.0.1:\\d+/v4/\\p{XDigit}{32}");
    JsonNode own = EcsClient.json(get(uri).body());
    JsonNode described = cluster.describe(task).at("/containers/0");
    assertThat(own.path("ContainerARN")).isEqualTo(described.path("containerArn"));
    assertThat(own.path("DockerId")).isEqualTo(described.path("runtimeId"));
    assertThat(own.at("/Ports/0/HostPort")).isEqualTo(described.at("/networkBindings/0/hostPort"));
    assertThat(own.at("/Labels/com.amazonaws.ecs.cluster").asString()).isEqualTo("default");

    JsonNode whole = EcsClient.json(get(uri + "/task").body());
    assertThat(List.of("Cluster", "TaskARN", "Family", "Revision", "KnownStatus", "LaunchType"))
        .map(field -> whole.path(field).asString())
        .containsExactly("default", task, "site", "1", "RUNNING", "EC2");
    assertThat(whole.at("/Limits/CPU").asDouble()).isEqualTo(0.5);
    assertThat(whole.at("/Containers/0")).isEqualTo(own);
    assertThat(whole.toString()).doesNotContain("odd.name", "TaskTags", "/v4/");
    assertThat(EcsClient.json(get(uri + "/taskWithTags").body()).at("/TaskTags/team").asString())
        .isEqualTo("shop");
    assertThat(EcsClient.json(get(uri + "/stats").body()).at("/memory_stats/usage").asLong())
        .isPositive();
    assertThat(EcsClient.json(get(uri + "/task/stats").body()).propertyNames())
        .hasSize(2)
        .contains(own.path("DockerId").asString());
    for (String wrong : List.of(uri + "0", uri + "/other", uri.replaceFirst("\\w+$", "task"))) {
      assertThat(get(wrong).statusCode()).as(wrong).isEqualTo(404);
    }
  }

  private String uri(String of) throws Exception {
    return cluster.exec(of, "app", "echo $ECS_CONTAINER_METADATA_URI_V4").output().strip();
  }

  private HttpResponse<String> get(String uri) throws Exception {
    return cluster
        .channels(cluster.manager().port())
        .http()
        .send(
            HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString());
  }
}
