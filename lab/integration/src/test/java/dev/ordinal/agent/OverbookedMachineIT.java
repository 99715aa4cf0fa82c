package dev.ordinal.agent;

import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.protocol.AgentPaths;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that returns with less memory than its tasks use shrinks as they end. */
class OverbookedMachineIT {
  private static final int MEMORY = 100;

  private final Map<String, CompletableFuture<Integer>> exits = new ConcurrentHashMap<>();
  private final HandshakeGate gate = new HandshakeGate();
  private final Http http = new Http(HttpClient.newBuilder().proxy(gate));
  private TestManager manager;
  private EcsClient ecs;

  @BeforeEach
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'big', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 700}]}");
  }

  @AfterEach
  void close() {
    gate.open();
    http.close();
    manager.close();
  }

  @Test
  void aTaskThatEndsWhileTheAgentReconnectsCountsToo() {
    String instance;
    List<String> tasks;
    try (FakeInstance larger = new FakeInstance(manager.port(), "default", "")) {
      instance = larger.arn();
      tasks = Stream.generate(() -> ecs.run("{'taskDefinition': 'big'}")).limit(2).toList();
    }
    try (Agent agent = agent(instance)) {
      agent.start();
      tasks.forEach(task -> awaitStatus(task, "RUNNING"));
      gate.shut();
      end(tasks.getFirst());
      await().until(gate::isHolding);

      end(tasks.getLast());
      gate.open();

      await().until(() -> registeredMemory(instance), memory -> memory == MEMORY);
    }
  }

  private Agent agent(String instance) {
    Identity identity = new Identity(Optional.empty());
    identity.write(instance);
    return new Agent(
        new ManagerClient(http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port()))),
        new Agent.Machine("default", 1_024, MEMORY, List.of()),
        new SimulatedRuntime(task -> exit(task.arn())),
        identity);
  }

  private CompletableFuture<Integer> exit(String task) {
    return exits.computeIfAbsent(task, _ -> new CompletableFuture<>());
  }

  private void end(String task) {
    exit(task).complete(0);
    awaitStatus(task, "STOPPED");
  }

  private void awaitStatus(String task, String status) {
    String request = "{'tasks': ['%s']}".formatted(task);
    await()
        .until(
            () -> ecs.call("DescribeTasks", request).at("/tasks/0/lastStatus").asString(),
            status::equals);
  }

  private int registeredMemory(String instance) {
    return ecs.call(
            "DescribeContainerInstances", "{'containerInstances': ['%s']}".formatted(instance))
        .at("/containerInstances/0/registeredResources/1/integerValue")
        .asInt();
  }

  /** Holds back new websockets while it is shut. The HTTP client asks it before each request. */
  private static final class HandshakeGate extends ProxySelector {
    private final Semaphore passage = new Semaphore(1);

    void shut() {
      passage.acquireUninterruptibly();
    }

    void open() {
      passage.release();
    }

    boolean isHolding() {
      return passage.hasQueuedThreads();
    }

    @Override
    public List<Proxy> select(URI uri) {
      if (uri.getPath().endsWith(AgentPaths.SOCKET)) {
        passage.acquireUninterruptibly();
        passage.release();
      }
      return List.of(Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress proxy, IOException failure) {}
  }
}
