package dev.ordinal.node.verb;

import dev.ordinal.agent.AgentOptions;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Snapshot;
import dev.ordinal.local.HostCommand;
import dev.ordinal.node.enrol.Applicant;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.enrol.Setup;
import dev.ordinal.node.enrol.Voters;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Networking;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.terminal.Grammar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code init} and {@code join} share: a picocli mixin. */
final class MachineOptions {
  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private NetworkOptions network = new NetworkOptions();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "This machine's name in the cluster. Default: its host name.")
  private @Nullable String name;

  @Option(
      names = "--agent",
      description = "Run tasks on this server too. A worker always runs them.")
  private boolean agent;

  @Option(
      names = "--port",
      split = ",",
      paramLabel = "NAME=PORT",
      description =
          "Other ports for a server: clients, peers, metrics, console, manager, join or dns.")
  private Map<Port, String> ports = Map.of();

  @Option(
      names = "--replica",
      paramLabel = "KEY=VALUE",
      description = "A setting of a server's replica, such as memory=2g; can be repeated.")
  private Map<String, String> replica = Map.of();

  @Option(names = "--no-start", description = "Only prepare the folder, for 'ordinal node run'.")
  private boolean onlyPrepares;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      converter = Grammar.Time.class,
      description = "How long to wait until the node works (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  NodeFolder folder() {
    return dir.folder();
  }

  /** The settings of a machine that is set up already. A repeat keeps those that it omits. */
  Optional<NodeSettings> former() {
    return Optional.of(folder()).filter(NodeFolder::isSetUp).map(NodeFolder::settings);
  }

  Setup setup(Role role, String address, boolean followsRoute, List<String> givenToAgent)
      throws IOException, InterruptedException {
    Optional<NodeSettings> former = former();
    boolean runsTasks =
        agent || role == Role.WORKER || former.filter(NodeSettings::agent).isPresent();
    List<String> agentOptions =
        givenToAgent.isEmpty()
            ? former.map(NodeSettings::agentOptions).orElse(List.of())
            : givenToAgent;
    if (role == Role.WORKER && !(ports.isEmpty() && replica.isEmpty())) {
      throw new IllegalArgumentException("--port and --replica need --server");
    } else if (!runsTasks && !givenToAgent.isEmpty()) {
      throw new IllegalArgumentException(
          "the arguments %s are for an agent; add --agent".formatted(agentOptions));
    }
    AgentOptions options = AgentOptions.parse(agentOptions);
    options.checkGpus();
    options.warnings().forEach(System.err::println);
    // No other machine can join a server on loopback, so that is a trial, like `cloud up`.
    boolean isTrial = role == Role.SERVER && address.startsWith("127.");
    if (runsTasks && !isTrial && former.filter(MachineOptions::runsProcesses).isEmpty()) {
      options.requireRuntime(givenToAgent.isEmpty() ? "-- " : "");
    }
    Networking networking =
        network.over(former.map(NodeSettings::networking).orElse(Networking.PLAIN), followsRoute);
    Map<Port, Integer> numbers = new EnumMap<>(Port.class);
    former.ifPresent(known -> numbers.putAll(known.endpoints().ports()));
    ports.forEach((port, text) -> numbers.put(port, number(text)));
    Endpoints endpoints = new Endpoints(address, numbers);
    Applicant applicant =
        new Applicant(name(), role, endpoints, networking, runsTasks, agentOptions, replica);
    if (!runsTasks && former.isEmpty()) {
      new NodeService(folder().dir()).dropRoot();
    }
    return new Setup(folder(), applicant);
  }

  private static boolean runsProcesses(NodeSettings node) {
    return node.agent() && !AgentOptions.parse(node.agentOptions()).usesDocker();
  }

  private static int number(String port) {
    if (!port.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "--port takes numbers from 1 to 65535, not '%s'".formatted(port));
    }
    return Integer.parseInt(port);
  }

  /** The JDK tells the host name only if that resolves, so this asks the kernel. */
  private String name() throws IOException {
    if (name != null) {
      return name;
    } else if (folder().isSetUp()) {
      return folder().settings().name();
    }
    String host = Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\..*", "").replace('_', '-');
  }

  /** Starts the node and waits until it works. Returns false with {@code --no-start}. */
  boolean start() throws IOException, InterruptedException {
    NodeFolder folder = folder();
    if (onlyPrepares) {
      System.out.printf(
          "Prepared %s. 'ordinal node run' or 'ordinal node start' runs it.%n", folder.dir());
      return false;
    }
    NodeService service = new NodeService(folder.dir());
    System.out.println(service.start());
    service.awaitReady(timeout);
    service.warnOfDefects();
    NodeSettings settings = folder.settings();
    if (settings.role() == Role.SERVER) {
      awaitListed(settings.name());
    }
    System.out.printf(
        "The %s %s is %s at %s.%n",
        settings.role(), settings.name(), service.workingState(), settings.endpoints().host());
    makeCaches();
    return true;
  }

  /** The launcher names the script if this installation lacks its AOT caches. */
  private static void makeCaches() {
    String script = System.getProperty("ordinal.learn");
    if (script != null) {
      try {
        String _ = HostCommand.run(script, "--detach");
      } catch (IllegalStateException failed) {
        System.err.println(
            "warning: no AOT caches are made, so commands start slower: " + failed.getMessage());
      }
    }
  }

  private void awaitListed(String server) throws InterruptedException {
    try (ServerAccess access = new ServerAccess(folder())) {
      Waiting.untilDone(
          timeout,
          "see 'ordinal node status' and 'ordinal node list'",
          () -> new Messages.Progress(hasJoined(access, server), ""));
    }
  }

  /** Until the third server votes, the loss of the first would stop the cluster. */
  private static boolean hasJoined(ServerAccess access, String server) {
    OrdinalClient client = access.client();
    Snapshot view = client.snapshot();
    return Machines.named(view, server).filter(known -> !known.joining()).isPresent()
        && !Machines.predate(view, access.history())
        && Voters.areSettled(client.admin().membership().list().members(), Machines.replicas(view));
  }
}
