package dev.ordinal.cloud;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.console.Console;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.programs.ControlPlane;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A manager, schedulers and agents on a local store. */
final class Cloud implements AutoCloseable {
  private static final Realm REALM = new Realm("us-east-1", "000000000000");
  private static final String CLUSTER = "default";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final List<String> store;
  private final ControlPlane programs;
  private final HttpClient http = HttpTls.client();
  private final ManagerClient calls;
  private final List<Agent> agents = new ArrayList<>();

  /** Holds the folders of the agents that use Docker. */
  private final List<Path> dockerFolders = new ArrayList<>();

  /**
   * Begins without instances. Port 0 is any free one.
   *
   * @param store the addresses of its replicas
   * @param secretKey the file with the key of secrets; empty: tasks can have none
   */
  Cloud(List<String> store, int managerPort, int bloxPort, Optional<Path> secretKey)
      throws InterruptedException {
    this.store = store;
    this.programs =
        new ControlPlane(
            new Manager.Settings(
                store,
                loopback(managerPort),
                REALM,
                Map.of(),
                Manager.Settings.INSTANCES_MAX,
                Manager.Settings.STOPPED_KEPT,
                secretKey,
                Optional.empty(),
                Optional.empty()),
            Optional.of(loopback(bloxPort)));
    this.calls = new ManagerClient(http, List.of(URI.create(endpoint())));
    programs.networkNewStore();
    var _ = calls.call("CreateCluster", Map.of("clusterName", CLUSTER));
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /**
   * Adds an instance, with a folder in {@code tasks}.
   *
   * @param docker when it pulls images; empty: it runs processes
   */
  void add(String type, LocalMachine size, Path tasks, Optional<ImagePull> docker) {
    Path folder = tasks.resolve("instance-" + (agents.size() + 1));
    Agent.Machine machine =
        size.in(CLUSTER, agents.size(), type, Attribute.of(Capabilities.CLOUD_UP, null));
    ContainerRuntime runtime =
        docker.isPresent()
            ? new DockerRuntime(Optional.empty(), PATIENCE, docker.get(), folder)
            : new ProcessRuntime(folder, PATIENCE).asStandIn();
    agents.add(new Agent(calls, machine, runtime, Optional.of(folder.resolve("instance"))));
    docker.ifPresent(_ -> dockerFolders.add(folder));
    agents.getLast().start();
  }

  /** Serves the console, at any free port if {@code port} is in use, and returns its URL. */
  String serveConsole(int port) {
    return Console.local(programs::serveConsole, store, port, URI.create(endpoint())).url();
  }

  /** Waits until every instance can take tasks. */
  void awaitReady() throws InterruptedException {
    for (Agent agent : agents) {
      while (!agent.awaitReady(PATIENCE)) {
        System.err.println("an instance cannot take tasks yet; still waiting");
      }
    }
  }

  /** The URL for {@code --endpoint-url}. */
  String endpoint() {
    return endpoint(programs.managerPort());
  }

  /** The URL of Blox. */
  String daemonsEndpoint() {
    return endpoint(programs.bloxPort());
  }

  private static String endpoint(int port) {
    return HttpTls.scheme() + "://127.0.0.1:" + port;
  }

  /**
   * Stops the manager last: its clients would warn of its absence. Each waits on its own thread.
   */
  @Override
  public void close() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      agents.forEach(agent -> threads.execute(agent::close));
    }
    dockerFolders.forEach(Cloud::leaveNetwork);
    programs.close();
    http.shutdownNow();
  }

  /** Opens a runtime of its own, because the agent has closed its connection to the engine. */
  private static void leaveNetwork(Path folder) {
    try (DockerRuntime runtime =
        new DockerRuntime(Optional.empty(), PATIENCE, ImagePull.NEVER, folder)) {
      runtime.directory().orElseThrow().leaveNetwork();
    } catch (IOException inUse) {
      System.err.printf(
          "the cluster's network stays on this machine: %s%n"
              + "To remove it, stop all tasks before 'cloud up' ends.%n",
          inUse.getMessage());
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
