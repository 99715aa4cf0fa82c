package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.testbed.ChildProcesses;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Every request through HAProxy is answered while one part after another fails. Each program is a
 * process with its default times. The test prints for how long fewer than three tasks answered. It
 * needs root.
 */
@Tag("long")
@Tag("docker")
@EnabledIf(
    value = "dev.ordinal.cloud.HaProxy#isHere",
    disabledReason = "skipped: no HAProxy here; install Debian's package haproxy")
class HalfAlivePartsIT {
  private static final int COUNT = 3;
  private static final ConditionFactory WAIT =
      await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(500));

  /** Longer than a lease and the minute after which a scheduler replaces tasks. */
  private static final Duration OUTAGE = Duration.ofSeconds(80);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @AutoClose private final TestEngine engine = new TestEngine();
  @AutoClose private final Http http = new Http();

  private final List<Integer> ports = Ports.free(2);
  private final int first = ports.get(0);
  private final int second = ports.get(1);
  private final EcsClient ecs = new EcsClient(first);

  @Test
  void aServiceKeepsAnswering() throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("store"), 1);
    try (LocalCluster store = LocalCluster.start(Ordinal.launcher(), layout, false);
        PrivateEngine other = new PrivateEngine(folder);
        ChildProcesses programs = new ChildProcesses(folder)) {
      String address = store.addresses().getFirst();
      Process manager = programs.start("manager-1", manager(first, address));
      programs.start("manager-2", ChildProcesses.marked(manager(second, address)));
      int dns = startScheduler(programs, address);
      Process daemon = other.start();
      startAgents(programs, other);
      try (HaProxy proxy = HaProxy.start(folder, dns)) {
        createService(proxy);
        stopEngine(new Visitor("an engine stops", proxy), other, daemon);
        deploy(new Visitor("a deployment rolls", proxy));
        loseManager(
            new Visitor("a manager freezes", proxy), () -> ChildProcesses.freeze(manager), second);
        loseManager(
            new Visitor("a manager loses its store", proxy),
            () -> ChildProcesses.cutMarkedOff(URI.create("//" + address).getPort()),
            first);
      }
      assertThat(other.running()).as("the engine that has returned").isNotEmpty();
    }
  }

  private void loseManager(Visitor visitor, Callable<AutoCloseable> fault, int remaining)
      throws Exception {
    Set<String> before = visitor.whoAnswers();
    JsonNode stopped = stopped();
    try (var _ = fault.call()) {
      visitor.until("the agents have moved", () -> hasAllAgents(remaining));
      visitor.until("the fault ends", () -> visitor.elapsed().compareTo(OUTAGE) > 0);
    }
    visitor.until("both managers answer", () -> isReady(first) && isReady(second));
    assertThat(visitor.whoAnswers()).isEqualTo(before);
    assertThat(stopped()).isEqualTo(stopped);
    assertThat(liveTasks()).isEqualTo(COUNT);
    visitor.report();
  }

  private void stopEngine(Visitor visitor, PrivateEngine other, Process daemon) throws Exception {
    assertThat(other.running()).hasSize(1);
    daemon.destroy();
    visitor.until("the engine has ended", () -> !daemon.isAlive());
    visitor.until("its instance is impaired", () -> impaired() == 1);
    visitor.until("its task is replaced", () -> visitor.whoAnswers().size() == COUNT);
    visitor.report();
    other.start();
    visitor.until("its instance is back", () -> impaired() == 0 && liveTasks() == COUNT);
  }

  private void deploy(Visitor visitor) throws Exception {
    Set<String> before = visitor.whoAnswers();
    ecs.call("UpdateService", "{'service': 'site', 'forceNewDeployment': true}");
    visitor.until("it is complete", () -> isDeployed() && liveTasks() == COUNT);
    assertThat(visitor.whoAnswers()).hasSize(COUNT).doesNotContainAnyElementsOf(before);
    visitor.report();
  }

  private static ProcessBuilder manager(int port, String store) {
    return Ordinal.command("manager", "--addresses", store, "--listen", "127.0.0.1:" + port);
  }

  /** Returns its port for DNS. */
  private int startScheduler(ChildProcesses programs, String store) throws IOException {
    programs.start(
        "scheduler", Ordinal.command("scheduler", "--addresses", store, "--dns", "127.0.0.1:0"));
    Pattern ready = Pattern.compile(" at port (\\d+)\n");
    Path log = folder.resolve("scheduler.log");
    return Integer.parseInt(
        WAIT.until(() -> ready.matcher(Files.readString(log)), line -> line.find(0)).group(1));
  }

  private void startAgents(ChildProcesses programs, PrivateEngine other) throws IOException {
    WAIT.ignoreExceptions().until(() -> isReady(first) && isReady(second));
    ecs.call("CreateCluster", "{}");
    for (int i = 1; i <= COUNT; i++) {
      ProcessBuilder agent =
          Ordinal.command(
              "agent",
              "--manager=http://127.0.0.1:%d,http://127.0.0.1:%d".formatted(first, second),
              "--data=" + folder.resolve("agent-" + i),
              "--attribute=ordinal.address=127.0.0.1",
              "--docker",
              "--docker-network=" + (i == 1 ? "bridge" : engine.name()),
              "--image-pull=never");
      if (i == 1) {
        agent.environment().put("DOCKER_HOST", other.host());
      }
      programs.start("agent-" + i, agent);
    }
    WAIT.until(() -> connected() == COUNT && hasAllAgents(first));
  }

  /** Each task answers with the name of its container. */
  private void createService(HaProxy proxy) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'web', 'image': '%s', 'memory': 32, 'portMappings': [{'containerPort': 80}],
           'entryPoint': ['busybox', 'sh', '-c'],
           'command': ['trap exit TERM; hostname > /index.html; httpd -f -h / & wait']}]}
        """
            .formatted(engine.name(), TestEngine.IMAGE));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'site', 'taskDefinition': '%s', 'desiredCount': %d,
         'placementStrategy': [{'type': 'spread', 'field': 'instanceId'}],
         'loadBalancers': [{'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': 80}]}
        """
            .formatted(engine.name(), COUNT));
    WAIT.until(this::isDeployed);
    await()
        .untilAsserted(() -> assertThat(new Visitor("start", proxy).whoAnswers()).hasSize(COUNT));
  }

  private static boolean isReady(int manager) {
    return new EcsClient(manager).error("ListClusters", "{}").startsWith("200");
  }

  private boolean hasAllAgents(int manager) throws IOException, InterruptedException {
    return get(URI.create("http://127.0.0.1:" + manager + "/metrics"))
        .contains("\nordinal_manager_agents " + COUNT);
  }

  private JsonNode stopped() {
    return ecs.call("ListTasks", "{'desiredStatus': 'STOPPED'}").path("taskArns");
  }

  private boolean isDeployed() {
    return ecs.call("ListServiceDeployments", "{'service': 'site'}")
        .at("/serviceDeployments/0/status")
        .asString()
        .equals("SUCCESSFUL");
  }

  /** One field of each instance that has it. */
  private List<JsonNode> ofInstances(String field) {
    return ecs.call("ListInstanceSummaries", "{}").findValues(field);
  }

  private long connected() {
    return ofInstances("agentConnected").stream().filter(JsonNode::asBoolean).count();
  }

  private long impaired() {
    return ofInstances("impairment").stream().filter(JsonNode::isString).count();
  }

  private int liveTasks() {
    return ofInstances("tasks").stream().mapToInt(JsonNode::asInt).sum();
  }

  private String get(URI uri) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(1)).build());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  /** Sends requests during one fault. Each must be answered. */
  private final class Visitor {
    private final String fault;
    private final HaProxy proxy;
    private final long begunNanos = System.nanoTime();
    private long fullNanos = begunNanos;
    private long belowNanosMax;
    private boolean wasBelow;
    private int requests;

    Visitor(String fault, HaProxy proxy) {
      this.fault = fault;
      this.proxy = proxy;
    }

    Duration elapsed() {
      return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    /** A deployment doubles the tasks at most, so round robin reaches all of them. */
    Set<String> whoAnswers() throws IOException, InterruptedException {
      Set<String> names = new HashSet<>();
      for (int i = 0; i < 2 * COUNT; i++) {
        names.add(get(proxy.front()));
        requests++;
      }
      long now = System.nanoTime();
      boolean isBelow = names.size() < COUNT;
      if (isBelow || wasBelow) {
        belowNanosMax = Math.max(belowNanosMax, now - fullNanos);
      }
      fullNanos = isBelow ? fullNanos : now;
      wasBelow = isBelow;
      return names;
    }

    void until(String event, Callable<Boolean> hasHappened) {
      WAIT.alias(fault + ": " + event)
          .until(() -> {
            whoAnswers();
            return hasHappened.call();
          });
      System.out.printf(Locale.ROOT, "%s: %s after %d s%n", fault, event, elapsed().toSeconds());
    }

    void report() {
      System.out.printf(
          Locale.ROOT,
          "%s: all %d requests answered; longest time below the count %.1f s%n",
          fault,
          requests,
          belowNanosMax / 1e9);
    }
  }
}
