package dev.ordinal.agent.runtime;

import com.google.common.net.InetAddresses;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Chooses the Docker network of a task in the modes bridge and awsvpc. */
final class DockerNetworks {
  /** Replaces Docker's default network, which has no DNS server, for tasks that need one. */
  static final String WITH_DNS = "ordinal-tasks";

  static final String DEFAULT = "bridge";

  private final Engine engine;
  private final Optional<String> chosen;

  /**
   * @param chosen by the operator; empty: Docker's default
   */
  DockerNetworks(Engine engine, Optional<String> chosen) {
    this.engine = engine;
    this.chosen = chosen.filter(name -> !name.equals(DEFAULT));
  }

  /** The operator's network; empty: Docker's default. */
  Optional<String> chosen() {
    return chosen;
  }

  /** Returns the task's network, and creates it if it is the agent's own; empty: the default. */
  Optional<String> provide(PayloadMessage.OfTask task) throws StartFailed, InterruptedException {
    if (task.provisions().address() != null) {
      return Optional.of(DockerNetworkHost.NETWORK);
    } else if (chosen.isPresent() || !new ContainerNames(task).needsDns()) {
      return chosen;
    }
    createWithDns();
    return Optional.of(WITH_DNS);
  }

  private synchronized void createWithDns() throws StartFailed, InterruptedException {
    try {
      if (engine.inspect("/networks/" + WITH_DNS).isEmpty()) {
        JsonNode request =
            JsonMapper.shared()
                .createObjectNode()
                .put("Name", WITH_DNS)
                .put("CheckDuplicate", true);
        JsonNode _ = engine.post("/networks/create", request);
      }
    } catch (Engine.Refused refused) {
      if (!refused.is(Engine.CONFLICT)) { // Else another agent was faster.
        throw StartFailed.here(
            "the network %s cannot be created: %s".formatted(WITH_DNS, refused.getMessage()));
      }
    }
  }

  /** A network in the engine. It gets another ID when it is made anew. */
  record Found(String id, Optional<InetAddress> gateway) {}

  /** Finds the task's network, with its IPv4 gateway. */
  Optional<Found> find(PayloadMessage.OfTask task) throws StartFailed, InterruptedException {
    return find(provide(task).orElse(DEFAULT));
  }

  /**
   * Whether the agent can connect to the addresses of containers. It cannot if their gateway is in
   * another network namespace, as with a rootless engine or an agent in a container.
   */
  boolean isReachable() throws InterruptedException {
    Optional<InetAddress> gateway = find(chosen.orElse(DEFAULT)).flatMap(Found::gateway);
    try {
      return gateway.isEmpty() || NetworkInterface.getByInetAddress(gateway.get()) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }

  private Optional<Found> find(String name) throws InterruptedException {
    return engine
        .inspect("/networks/" + Engine.escape(name))
        .map(network ->
            new Found(
                network.path("Id").asString(""),
                network
                    .at("/IPAM/Config")
                    .valueStream()
                    .flatMap(subnet -> gateway(subnet).stream())
                    .filter(Inet4Address.class::isInstance)
                    .findFirst()));
  }

  /** Docker may leave out a gateway that is the first address of its subnet. */
  private static Optional<InetAddress> gateway(JsonNode subnet) {
    return address(subnet.path("Gateway"))
        .or(() -> address(subnet.path("Subnet")).map(InetAddresses::increment));
  }

  private static Optional<InetAddress> address(JsonNode text) {
    return Optional.of(text.asString("").split("/", 2)[0])
        .filter(InetAddresses::isInetAddress)
        .map(InetAddresses::forString);
  }
}
