package dev.ordinal.agent.runtime;

import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.manager.network.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Calls the agent from the network of a container. It uses the machine's shell, so it needs no
 * image.
 *
 * @param process the first one of the container
 */
record ContainerProbe(long process, InetAddress gateway) {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int ATTEMPTS = 3;

  /** Empty: the described container has no gateway, or the agent cannot enter its network. */
  static Optional<ContainerProbe> of(JsonNode described) throws InterruptedException {
    long process = described.at("/State/Pid").asLong(0);
    Optional<ContainerProbe> probe =
        described
            .at("/NetworkSettings/Networks")
            .valueStream()
            .map(each -> each.path("Gateway").asString(""))
            .filter(Cidr::isAddress)
            .findFirst()
            .filter(_ ->
                CgroupCounters.ofContainer(described.path("Id").asString(), process).isPresent())
            .map(address -> new ContainerProbe(process, InetAddress.ofLiteral(address)));
    return probe.isPresent() && probe.get().passes("true", "") ? probe : Optional.empty();
  }

  boolean reachesGatewayAt(int port) throws InterruptedException {
    return passes("exec 3<>/dev/tcp/" + gateway.getHostAddress() + "/" + port, "");
  }

  /** Asks for a name that the agent answers by itself. */
  boolean resolvesAt(String resolver) throws InterruptedException {
    String name = NameIndex.hostName(resolver);
    // RFC 1035: the header, one label after its length, and the type A in the class IN.
    String query = "id\1\0\0\1\0\0\0\0\0\0" + (char) name.length() + name + "\0\0\1\0\1";
    return passes("exec 3<>/dev/udp/" + resolver + "/53 && cat >&3 && read -r -n 1 <&3", query);
  }

  private boolean passes(String script, String input) throws InterruptedException {
    List<String> command =
        List.of("nsenter", "--net=/proc/" + process + "/ns/net", "bash", "-c", script);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        String _ = HostPrograms.run(command, input, PATIENCE);
        return true;
      } catch (IOException unanswered) {
        // A packet may be lost, or the machine busy.
      }
    }
    return false;
  }
}
