package dev.ordinal.node.programs;

import dev.ordinal.agent.AgentOptions;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.GracefulStop;
import dev.ordinal.console.Console;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.node.enrol.Enrolment;
import dev.ordinal.node.enrol.Routine;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;

/** All that a node runs beside its replica. It can be closed while it still starts. */
public final class NodePrograms implements AutoCloseable {
  private static final Duration KEY_LOOK = Duration.ofMinutes(1);

  private final NodeFolder folder;
  private final NodeSettings settings;
  private final Enrolment enrolment;

  /** The part that started last stops first. */
  private final Deque<Runnable> stops = new ConcurrentLinkedDeque<>();

  private volatile Optional<NodeAgent> agent = Optional.empty();
  private volatile Map<String, String> consoleKey = Map.of();

  /** Throws {@link IllegalArgumentException} for a file that only a person can correct. */
  public static void check(NodeFolder folder) {
    NodeSettings settings = folder.settings();
    var _ = AgentOptions.parse(settings.agentOptions());
    var _ = folder.servers();
    var _ = folder.agentKey();
    if (settings.role() == Role.SERVER) {
      var _ = ClusterKey.of(folder);
    }
  }

  /** Gives this process the machine's identity, and begins to keep that current. */
  public NodePrograms(NodeFolder folder) {
    this.folder = folder;
    this.settings = folder.settings();
    if (settings.role() == Role.SERVER) {
      System.setProperty(TlsSettings.CERTIFICATE, folder.certificate().toString());
      System.setProperty(Encryption.REQUIRED, "true");
    }
    this.enrolment = Enrolment.start(folder);
    stops.push(new GracefulStop(enrolment::close));
  }

  /** What hinders the programs now. They keep trying. */
  public Optional<String> problem() {
    return enrolment.problem().or(() -> agent.flatMap(NodeAgent::problem));
  }

  /** Why the agent gets no new tasks although it works. */
  public Optional<String> exclusion() {
    return agent.flatMap(NodeAgent::exclusion);
  }

  /** What tasks lack on this machine; empty until its agent has checked that. */
  public Optional<List<String>> defects() {
    return agent.flatMap(NodeAgent::defects);
  }

  /** Stops the tasks that cannot run on, while a server's manager still takes their reports. */
  public void finishTasks() {
    agent.ifPresent(NodeAgent::finish);
  }

  /** Completes with a message if this machine is removed from the cluster. */
  public CompletableFuture<String> removal() {
    return enrolment.removal();
  }

  /**
   * Starts the programs, and waits until all of them serve. Returns false if the machine was
   * removed.
   */
  public boolean start() throws IOException, InterruptedException {
    // A server waits for a majority below, and its agent may have work meanwhile.
    Optional<NodeAgent> early =
        settings.agent() && AgentOptions.isNeededAlone(folder.agent())
            ? Optional.of(startAgent())
            : Optional.empty();
    if (!enrolment.awaitMember()) {
      return false;
    }
    if (settings.role() == Role.SERVER) {
      ControlPlane plane = new ControlPlane(manager(), Optional.empty());
      stops.push(new GracefulStop(plane::close));
      stops.push(new GracefulStop(enrolment.keepWorkers(plane.store())));
      plane.serveDns(settings.socket(Port.DNS));
      var _ = keepConsole(plane);
      Routine console = new Routine("restart the console", () -> keepConsole(plane));
      stops.push(console::close);
      enrolment.onAdminKey(console::wake);
      console.start();
    }
    if (HeapRest.isWanted()) {
      Routine heap = new Routine("give memory back", new HeapRest()::look);
      stops.push(heap::close);
      heap.start();
    }
    enrolment.awaitOwnName();
    if (settings.agent()) {
      (early.isPresent() ? early.get() : startAgent()).awaitReady();
    }
    return true;
  }

  /** The console signs with the administrator's key, so it starts again when that changes. */
  private Duration keepConsole(ControlPlane plane) {
    Map<String, String> key = enrolment.adminKey();
    if (!key.equals(consoleKey)) {
      Console _ = plane.serveConsole(console(key));
      consoleKey = key;
    }
    return KEY_LOOK;
  }

  private NodeAgent startAgent() throws IOException {
    NodeAgent started = new NodeAgent(folder, enrolment);
    stops.push(started::close);
    agent = Optional.of(started);
    return started;
  }

  private Manager.Settings manager() {
    return new Manager.Settings(
        enrolment.store(),
        settings.socket(Port.MANAGER),
        settings.realm(),
        Map.of(),
        Manager.Settings.INSTANCES_MAX,
        Manager.Settings.STOPPED_KEPT,
        Optional.of(folder.secretKey()),
        Optional.of(settings.endpoints().url(Port.MANAGER)),
        Optional.of(folder.accessKeys()));
  }

  private Console.Settings console(Map<String, String> key) {
    Console.Login login =
        new Console.Login(Optional.ofNullable(Encryption.ofProcess().credentials()), Set.of());
    Console.Managers own =
        new Console.Managers(
            List.of(settings.endpoints().url(Port.MANAGER)),
            AwsEnvironment.ofProcess().signer(key, settings.realm().region()));
    return new Console.Settings(
        enrolment.store(),
        settings.socket(Port.CONSOLE),
        Optional.of(login),
        Optional.of(own),
        false);
  }

  @Override
  public void close() {
    stops.forEach(Runnable::run);
  }
}
