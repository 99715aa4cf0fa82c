package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.HealthStatus;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the engine's description of a container.
 *
 * @param network the {@code NetworkSettings} of the container that owns its network namespace
 */
record DockerFacts(ContainerSettings settings, JsonNode described, JsonNode network) {
  ContainerFacts facts() {
    Map<String, String> labels = new TreeMap<>();
    described.at("/Config/Labels").forEachEntry((name, text) -> labels.put(name, text.asString()));
    return new ContainerFacts(
        described.path("Id").asString(),
        ContainerShape.name(settings.task(), settings.container().name()),
        described.path("Image").asString(""),
        labels,
        run(described.path("State")),
        settings.probe().isPresent() ? lastCheck(described.path("State")) : null,
        bindings(),
        new ContainerFacts.Network(settings.networkMode(), endpoint()),
        described.path("Mounts").valueStream().map(DockerFacts::mount).toList());
  }

  private ContainerFacts.Run run(JsonNode state) {
    Instant created = Instant.parse(described.path("Created").asString());
    if (state.path("Status").asString("").equals("created")) {
      return new ContainerFacts.Run(created, null, null, null);
    }
    Instant started = Instant.parse(state.path("StartedAt").asString());
    return state.path("Running").asBoolean(false)
        ? new ContainerFacts.Run(created, started, null, null)
        : new ContainerFacts.Run(
            created,
            started,
            Instant.parse(state.path("FinishedAt").asString()),
            state.path("ExitCode").asInt());
  }

  private ContainerFacts.Health lastCheck(JsonNode state) {
    JsonNode checks = state.at("/Health/Log");
    JsonNode last = checks.path(checks.size() - 1);
    return last.isObject()
        ? new ContainerFacts.Health(
            health(settings, state),
            last.path("ExitCode").asInt(0),
            last.path("Output").asString(""))
        : new ContainerFacts.Health(health(settings, state), null, null);
  }

  /** As in ECS, a health check that only the image has does not count. */
  static HealthStatus health(ContainerSettings settings, JsonNode state) {
    boolean counts = state.path("Running").asBoolean(false) && settings.probe().isPresent();
    return switch (counts ? state.path("Health").path("Status").asString("") : "") {
      case "healthy" -> HealthStatus.HEALTHY;
      case "unhealthy" -> HealthStatus.UNHEALTHY;
      default -> HealthStatus.UNKNOWN;
    };
  }

  List<NetworkBinding> bindings() {
    if (settings.networkMode().equals(ContainerSettings.HOST)) {
      return settings.ports();
    }
    List<NetworkBinding> bindings = new ArrayList<>();
    for (NetworkBinding asked : settings.ports()) {
      // Docker lists a binding for each IP version, and one container port can have several.
      network
          .path("Ports")
          .path(ContainerShape.key(asked))
          .valueStream()
          .map(each ->
              new NetworkBinding(
                  each.path("HostIp").asString(),
                  asked.containerPort(),
                  each.path("HostPort").asInt(),
                  asked.protocol()))
          .filter(each -> asked.hostPort() == 0 || each.hostPort() == asked.hostPort())
          .findFirst()
          .ifPresent(bindings::add);
    }
    return bindings;
  }

  /** Empty if the container has no address. */
  Optional<ServerProbe> probe() {
    return settings.networkMode().equals(ContainerSettings.HOST)
        ? Optional.of(SocketProbe.onHost())
        : Optional.ofNullable(endpoint())
            .map(own -> SocketProbe.at(InetAddress.ofLiteral(own.address())));
  }

  private ContainerFacts.@Nullable Endpoint endpoint() {
    return network
        .path("Networks")
        .valueStream()
        .filter(each -> !each.path("IPAddress").asString("").isEmpty())
        .map(each ->
            new ContainerFacts.Endpoint(
                each.path("IPAddress").asString(),
                each.path("IPPrefixLen").asInt(0),
                each.path("Gateway").asString(""),
                each.path("MacAddress").asString("")))
        .findFirst()
        .orElse(null);
  }

  private static ContainerFacts.Mount mount(JsonNode mount) {
    return new ContainerFacts.Mount(
        mount.path("Name").asString(null),
        mount.path("Source").asString(""),
        mount.path("Destination").asString(""));
  }
}
