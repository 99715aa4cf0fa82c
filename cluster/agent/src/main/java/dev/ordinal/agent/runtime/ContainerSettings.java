package dev.ordinal.agent.runtime;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads what all runtimes need to know about a container from its payload. */
record ContainerSettings(PayloadMessage.OfTask task, PayloadMessage.OfContainer container) {
  static final String AWSVPC = "awsvpc";
  static final String HOST = "host";
  static final String BRIDGE = "bridge";
  static final String ANY_ADDRESS = "0.0.0.0";

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int RETRIES = 3;

  /** A health check. */
  record Probe(
      List<String> command,
      long intervalMillis,
      long timeoutMillis,
      long startPeriodMillis,
      int retries) {}

  /** The last part of a task's ARN. */
  static String id(String arn) {
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  static List<ContainerSettings> of(PayloadMessage.OfTask task) {
    return task.containers().stream().map(each -> new ContainerSettings(task, each)).toList();
  }

  /** A copy of the container's own settings, in the terms of the Docker API. */
  ObjectNode config() {
    return JsonMapper.shared().readValue(container.dockerConfig().config(), ObjectNode.class);
  }

  /** A copy of the settings that concern the host, likewise. */
  ObjectNode hostConfig() {
    return JsonMapper.shared().readValue(container.dockerConfig().hostConfig(), ObjectNode.class);
  }

  /** The labels of the definition. */
  DockerLabels labels() {
    Map<String, String> labels = new TreeMap<>();
    config().path("Labels").forEachEntry((name, value) -> labels.put(name, value.asString()));
    return new DockerLabels(labels);
  }

  /** The labels of the definition, and those that Amazon's agent adds. */
  Map<String, String> allLabels() {
    Map<String, String> labels = new TreeMap<>(labels().labels());
    labels.putAll(EcsLabels.of(task, container.name()));
    return labels;
  }

  String networkMode() {
    String mode = task.networkMode();
    return mode == null || mode.isEmpty() ? BRIDGE : mode;
  }

  /** The command with its override; empty: that of the image. */
  List<String> command() {
    JsonNode overridden = JsonMapper.shared().readTree(container.overrides()).path("command");
    return overridden.isArray()
        ? words(overridden)
        : Objects.requireNonNullElse(container.command(), List.of());
  }

  List<String> entryPoint() {
    return Objects.requireNonNullElse(container.entryPoint(), List.of());
  }

  /** Checks the variables here, because the errors of Java and Docker would quote their values. */
  Map<String, String> environment() throws StartFailed {
    for (Map.Entry<String, String> variable : container.environment().entrySet()) {
      if (!variable.getKey().matches("[^=\\x00]+")) {
        throw StartFailed.because(
            "environment has the invalid name '%s'".formatted(variable.getKey()));
      }
      if (variable.getValue().indexOf(0) >= 0) {
        throw StartFailed.because(
            "the value of the variable %s has a zero byte".formatted(variable.getKey()));
      }
    }
    return container.environment();
  }

  /** One entry for each port, also of a range. A host port of 0 stands for any free one. */
  List<NetworkBinding> ports() {
    List<NetworkBinding> ports = new ArrayList<>();
    boolean isOnHost = networkMode().equals(HOST);
    Map<String, String> addresses = isOnHost ? Map.of() : labels().hostAddresses();
    for (PortMapping mapping : container.portMappings()) {
      String protocol = Objects.requireNonNullElse(mapping.protocol(), "tcp");
      for (int port : mapping.containerPorts().toArray()) {
        String address = addresses.getOrDefault(port + "/" + protocol, ANY_ADDRESS);
        ports.add(
            new NetworkBinding(address, port, isOnHost ? port : mapping.hostPort(), protocol));
      }
    }
    return ports;
  }

  Duration stopTimeout(Duration usual) {
    return container.stopTimeout() == null ? usual : Duration.ofSeconds(container.stopTimeout());
  }

  Optional<Probe> probe() {
    JsonNode check = config().path("Healthcheck");
    List<String> test = words(check.path("Test"));
    if (test.size() < 2) {
      return Optional.empty();
    }
    List<String> command = new ArrayList<>(test.subList(1, test.size()));
    if (test.getFirst().equals("CMD-SHELL")) {
      command.addAll(0, List.of("/bin/sh", "-c"));
    }
    return Optional.of(
        new Probe(
            command,
            TimeUnit.NANOSECONDS.toMillis(check.path("Interval").asLong(INTERVAL_NANOS)),
            TimeUnit.NANOSECONDS.toMillis(check.path("Timeout").asLong(TIMEOUT_NANOS)),
            TimeUnit.NANOSECONDS.toMillis(check.path("StartPeriod").asLong(0)),
            check.path("Retries").asInt(RETRIES)));
  }

  private static List<String> words(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }
}
