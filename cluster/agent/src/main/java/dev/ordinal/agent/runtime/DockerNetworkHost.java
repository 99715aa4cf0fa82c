package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.google.common.base.Throwables;
import dev.ordinal.agent.network.NetworkHost;
import dev.ordinal.agent.network.plan.BridgeOptions;
import dev.ordinal.agent.network.plan.NameServers;
import dev.ordinal.common.Host;
import dev.ordinal.manager.network.Cidr;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The Docker network that has the machine's subnet, and the programs that connect it. */
record DockerNetworkHost(DockerRuntime runtime) implements NetworkHost {
  static final String NETWORK = "ordinal-cluster";
  private static final String PATH = "/networks/" + NETWORK;
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** Docker names a device after this many digits of its network's ID. */
  private static final int ID_DIGITS = 12;

  @Override
  public boolean isInstalled(String program) {
    return HostPrograms.find(program).isPresent();
  }

  @Override
  public String run(List<String> command, String input) throws IOException, InterruptedException {
    return HostPrograms.run(command, input, PATIENCE);
  }

  @Override
  public NameServers nameServers() {
    return EngineSettings.read().nameServers();
  }

  @Override
  public Optional<String> obstacle() throws IOException, InterruptedException {
    if (runtime.networks().chosen().isPresent()) {
      return Optional.of("its agent has --docker-network; leave that out");
    }
    return inTime(runtime::isHere)
        ? Optional.empty()
        : Optional.of("Docker runs on another machine than the agent, or in a virtual one");
  }

  @Override
  public List<String> provideBridge(Cidr subnet, int mtu) throws IOException, InterruptedException {
    return inTime(() -> {
      provide(subnet, mtu);
      List<String> devices = new ArrayList<>();
      for (String name : List.of(DockerNetworks.DEFAULT, DockerNetworks.WITH_DNS)) {
        runtime
            .engine()
            .inspect("/networks/" + name)
            .map(DockerNetworkHost::device)
            .filter(device -> device.matches("[\\w.-]+"))
            .ifPresent(devices::add);
      }
      return devices;
    });
  }

  private static String device(JsonNode network) {
    return network
        .path("Options")
        .path(BridgeOptions.DEVICE)
        .asString("br-" + network.path("Id").asString().substring(0, ID_DIGITS));
  }

  /** A network with outdated options serves on until its last container has gone. */
  private void provide(Cidr subnet, int mtu) throws Engine.Refused, InterruptedException {
    Engine engine = runtime.engine();
    SortedMap<String, String> options = BridgeOptions.of(runtime.engineVersion().orElse(""), mtu);
    JsonNode present = engine.inspect(PATH).orElse(null);
    if (present != null) {
      boolean isOwn =
          present.at("/IPAM/Config/0/Subnet").asString("").equals(subnet.toString())
              && present
                  .path("Labels")
                  .path(DockerRuntime.OWNER)
                  .asString("")
                  .equals(runtime.owner());
      boolean isCurrent =
          options.entrySet().stream()
              .allMatch(each ->
                  present.path("Options").path(each.getKey()).asString("").equals(each.getValue()));
      if (isOwn && (isCurrent || !present.path("Containers").isEmpty())) {
        return;
      }
      JsonNode _ = engine.call(Method.DELETE, PATH);
    }
    ObjectNode request =
        JsonMapper.shared()
            .createObjectNode()
            .put("Name", NETWORK)
            .put("CheckDuplicate", true)
            .putPOJO("Options", options);
    request.putObject("Labels").put(DockerRuntime.OWNER, runtime.owner());
    request
        .putObject("IPAM")
        .putArray("Config")
        .addObject()
        .put("Subnet", subnet.toString())
        .put("Gateway", subnet.address(1));
    JsonNode _ = engine.post("/networks/create", request);
  }

  @Override
  public void removeBridge() throws IOException, InterruptedException {
    if (inTime(() -> runtime.engine().inspect(PATH)).isPresent()) {
      JsonNode _ = inTime(() -> runtime.engine().call(Method.DELETE, PATH));
    }
  }

  private static <T> T inTime(Callable<T> calls) throws IOException, InterruptedException {
    try {
      return TimeLimit.call(Host.system(), PATIENCE, calls);
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException(
          "Docker cannot change its network %s: %s"
              .formatted(NETWORK, Throwables.getRootCause(failed).getMessage()),
          failed);
    }
  }
}
