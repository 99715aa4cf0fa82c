package dev.ordinal.node.verb;

import com.google.common.net.HostAndPort;
import dev.ordinal.node.enrol.OwnAddress;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.terminal.FromFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node join}. */
@Command(
    name = "join",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Adds this machine to a cluster, as a worker or a server. It is safe to repeat.")
public final class JoinVerb implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "SERVERS",
      description = "HOST or HOST:PORT of a server, or of several with commas between them.")
  private String servers = "";

  @Parameters(
      index = "1..*",
      paramLabel = "AGENT-OPTION",
      description = "After '--': options of the agent. It needs --docker or --processes.")
  private List<String> agentOptions = List.of();

  @Option(
      names = "--token",
      required = true,
      preprocessor = FromFile.class,
      paramLabel = "TOKEN",
      description = "From 'ordinal node token create'. @FILE reads it from a file.")
  private String token = "";

  @Option(names = "--server", description = "Join as a server. That needs a server's token.")
  private boolean isServer;

  @Option(
      names = "--address",
      paramLabel = "HOST",
      description =
          "Where the others reach this machine. Default: its address on the route to the"
              + " first server.")
  private @Nullable String address;

  @Mixin private MachineOptions machine = new MachineOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    JoinToken parsed = JoinToken.parse(token);
    List<Endpoints> asked = servers(servers);
    machine
        .setup(
            isServer ? Role.SERVER : machine.former().map(NodeSettings::role).orElse(Role.WORKER),
            address(asked.getFirst()),
            followsRoute(),
            agentOptions)
        .join(asked.stream().map(each -> each.address(Port.JOIN)).toList(), parsed);
    boolean _ = machine.start();
    return 0;
  }

  static List<Endpoints> servers(String text) {
    return Stream.of(text.split(",", -1)).map(JoinVerb::server).toList();
  }

  private static Endpoints server(String text) {
    try {
      HostAndPort parts = HostAndPort.fromString(text.strip());
      return new Endpoints(
          parts.getHost(), Map.of(Port.JOIN, parts.getPortOrDefault(Port.JOIN.usual())));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' is not the HOST or HOST:PORT of a server".formatted(text), e);
    }
  }

  private boolean followsRoute() {
    return machine.folder().isSetUp()
        ? machine.folder().settings().networking().followsRoute()
        : address == null && !isServer;
  }

  private String address(Endpoints server) throws IOException {
    if (address != null) {
      return address;
    } else if (machine.folder().isSetUp()) {
      return machine.folder().settings().endpoints().host();
    }
    return OwnAddress.towards(server);
  }
}
