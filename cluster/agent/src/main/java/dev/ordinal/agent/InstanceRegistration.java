package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.protocol.Admission;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Registers a machine as a container instance, and finds out what has become of that. */
final class InstanceRegistration {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceRegistration.class);
  static final String OPERATION = "RegisterContainerInstance";

  /**
   * Null outside a jar. It is not the {@code agentVersion}, which constraints compare. A package
   * has the manifest of its first class, and tests in other modules share the agent's package.
   */
  private static final @Nullable String RELEASE =
      ContainerRuntime.class.getPackage().getImplementationVersion();

  /** Longer than a manager of any release keeps the connection of a dead agent. */
  private static final Duration CONTEST_MAX = Duration.ofMinutes(2);

  private static final Duration PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  private final ManagerClient manager;
  private final Agent.Machine machine;
  private final ContainerRuntime runtime;
  private final Identity identity;
  private volatile boolean isOverbooked;

  /** The sum of the pauses for another agent. An outage of the managers does not add to it. */
  private Duration contested = Duration.ZERO;

  InstanceRegistration(
      ManagerClient manager, Agent.Machine machine, ContainerRuntime runtime, Identity identity) {
    this.manager = manager;
    this.machine = machine;
    this.runtime = runtime;
    this.identity = identity;
  }

  /** Whether its tasks use more than the machine has now, as it had more before. */
  boolean isOverbooked() {
    return isOverbooked;
  }

  /** The manager stores a connection only after it has accepted it. */
  boolean isDescribedAsConnected(ManagerClient limited) throws InterruptedException {
    try {
      return isConnected(limited);
    } catch (EcsException unanswered) {
      // A key may have the rights of an agent alone.
      return unanswered.isOfTheCaller();
    }
  }

  /** Asks {@code client} whether an agent is connected as this instance. */
  private boolean isConnected(ManagerClient client) throws InterruptedException {
    return describe(client).path("agentConnected").asBoolean(false);
  }

  private JsonNode describe(ManagerClient client) throws InterruptedException {
    return client
        .call(
            "DescribeContainerInstances",
            Map.of(
                "cluster",
                machine.cluster(),
                "containerInstances",
                identity.read().stream().toList()))
        .at("/containerInstances/0");
  }

  /** Asks why a connection may have been refused; empty: the instance is not the cause. */
  Optional<Admission.Standing> obstacle() throws InterruptedException {
    try {
      JsonNode found = describe(manager);
      return found.isMissingNode()
          ? Optional.of(Admission.Standing.UNKNOWN)
          : Optional.of(Admission.Standing.DEREGISTERED)
              .filter(_ -> found.path("status").asString("").equals("INACTIVE"));
    } catch (EcsException refused) {
      return Optional.empty();
    }
  }

  /** Whether an agent is known to be connected as this instance. */
  boolean isTaken() throws InterruptedException {
    try {
      return identity.read().isPresent() && isConnected(manager);
    } catch (EcsException refused) {
      return false;
    }
  }

  /**
   * Waits for the end of another agent's connection. That of a dead predecessor ends by itself.
   *
   * @return false if it stays, so that this machine is a clone
   */
  boolean awaitTurn() throws InterruptedException {
    do {
      if (contested.compareTo(CONTEST_MAX) > 0) {
        return false;
      }
      Duration pause = Collections.min(List.of(contested.plus(PAUSE_MIN), PAUSE_MAX));
      if (contested.compareTo(PAUSE_MAX) < 0 && contested.plus(pause).compareTo(PAUSE_MAX) >= 0) {
        LOG.atWarn()
            .addKeyValue("instance", identity.read().orElse(""))
            .log("another agent is connected as this instance; waiting up to two minutes");
      }
      manager.host().sleep(pause);
      contested = contested.plus(pause);
    } while (isTaken());
    return true;
  }

  /** Call it when this agent has an instance to itself. */
  void endContest() {
    contested = Duration.ZERO;
  }

  record Request(
      String cluster,
      @Nullable String containerInstanceArn,
      List<Resource> totalResources,
      List<Attribute> attributes,
      @Nullable List<Device> platformDevices,
      ContainerInstance.VersionInfo versionInfo) {}

  record Device(String id, String type) {}

  Request request() throws InterruptedException {
    Map<String, Attribute> attributes = new LinkedHashMap<>();
    Stream.concat(machine.attributes().stream(), runtime.capabilities().stream())
        .forEach(attribute -> attributes.putIfAbsent(attribute.name(), attribute));
    List<Device> devices = machine.gpus().stream().map(id -> new Device(id, "GPU")).toList();
    return new Request(
        machine.cluster(),
        identity.read().orElse(null),
        List.of(
            Resource.amount(Resource.CPU, machine.cpu()),
            Resource.amount(Resource.MEMORY, machine.memory()),
            Resource.taken(Resource.PORTS, List.of("22")),
            Resource.taken(Resource.PORTS_UDP, List.of())),
        List.copyOf(attributes.values()),
        devices.isEmpty() ? null : devices,
        new ContainerInstance.VersionInfo(
            "ordinal", RELEASE, runtime.engineVersion().orElse(null)));
  }

  /** Notes what a registration was answered; returns the instance. */
  String known(JsonNode registered) {
    JsonNode described = registered.path("containerInstance");
    isOverbooked =
        amount(described, Resource.CPU) > machine.cpu()
            || amount(described, Resource.MEMORY) > machine.memory();
    String instance = described.path("containerInstanceArn").asString();
    identity.write(instance);
    return instance;
  }

  private static int amount(JsonNode instance, String resource) {
    return instance
        .path("registeredResources")
        .valueStream()
        .filter(each -> each.path("name").asString("").equals(resource))
        .mapToInt(each -> each.path("integerValue").asInt(0))
        .sum();
  }
}
