package dev.ordinal.agent.metadata;

import com.google.common.net.InetAddresses;
import dev.ordinal.agent.runtime.ContainerFacts;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes metadata with the fields of Amazon's task metadata endpoint, version 4. It has no
 * variables of containers, and only those log options that cannot be secrets.
 *
 * @param report has the task's status and times
 */
record MetadataDocuments(PayloadMessage.OfTask task, TaskReport report, TaskStatus desired) {
  private static final List<String> LOG_OPTIONS =
      List.of("awslogs-group", "awslogs-region", "awslogs-stream", "awslogs-stream-prefix");

  ObjectNode task(List<JsonNode> containers) {
    ObjectNode json = JsonMapper.shared().createObjectNode();
    PayloadMessage.OfLaunch launch = task.ordinalLaunch();
    if (launch != null) {
      json.put("Cluster", launch.cluster()).put("LaunchType", launch.launchType());
      put(json, "ServiceName", launch.serviceName());
      put(json, "AvailabilityZone", launch.availabilityZone());
    }
    json.put("TaskARN", task.arn())
        .put("Family", task.family())
        .put("Revision", task.version())
        .put("DesiredStatus", desired.name())
        .put("KnownStatus", report.status() == TaskStatus.RUNNING ? "RUNNING" : "NONE");
    if (task.cpu() != null) {
      json.withObjectProperty("Limits").put("CPU", task.cpu());
    }
    if (task.memory() != null) {
      json.withObjectProperty("Limits").put("Memory", task.memory());
    }
    put(json, "PullStartedAt", instant(report.times().pullStartedAt()));
    put(json, "PullStoppedAt", instant(report.times().pullStoppedAt()));
    put(json, "ExecutionStoppedAt", instant(report.times().executionStoppedAt()));
    json.putArray("Containers").addAll(containers);
    return json;
  }

  /**
   * Describes a container.
   *
   * @param facts empty: it has not been created
   */
  ObjectNode container(PayloadMessage.OfContainer container, Optional<ContainerFacts> facts) {
    ObjectNode json =
        JsonMapper.shared()
            .createObjectNode()
            .put("DockerId", facts.map(ContainerFacts::id).orElse(""))
            .put("Name", container.name())
            .put("DockerName", facts.map(ContainerFacts::name).orElse(""))
            .put("Image", container.image())
            .put("ImageID", facts.map(ContainerFacts::imageId).orElse(""))
            .put("DesiredStatus", desired.name())
            .put("KnownStatus", facts.map(each -> status(each.run())).orElse("NONE"))
            .put("Type", "NORMAL");
    json.putObject("Limits").put("CPU", container.cpu()).put("Memory", container.memory());
    put(json, "ContainerARN", container.containerArn());
    facts.ifPresent(known -> add(known, json));
    addLogs(container, json);
    return json;
  }

  private static String status(ContainerFacts.Run run) {
    if (run.startedAt() == null) {
      return "CREATED";
    }
    return run.finishedAt() == null ? "RUNNING" : "STOPPED";
  }

  private static void add(ContainerFacts facts, ObjectNode json) {
    facts.labels().forEach(json.putObject("Labels")::put);
    put(json, "CreatedAt", facts.run().createdAt());
    put(json, "StartedAt", facts.run().startedAt());
    put(json, "FinishedAt", facts.run().finishedAt());
    put(json, "ExitCode", facts.run().exitCode());
    if (facts.health() != null) {
      ObjectNode health = json.putObject("Health").put("status", facts.health().status().name());
      put(health, "exitCode", facts.health().exitCode());
      put(health, "output", facts.health().output());
    }
    for (NetworkBinding port : facts.ports()) {
      json.withArrayProperty("Ports")
          .addObject()
          .put("ContainerPort", port.containerPort())
          .put("Protocol", port.protocol())
          .put("HostPort", port.hostPort())
          .put("HostIp", port.bindIP());
    }
    add(facts.network(), json.putArray("Networks").addObject());
    for (ContainerFacts.Mount mount : facts.mounts()) {
      ObjectNode volume = json.withArrayProperty("Volumes").addObject();
      put(volume, "DockerName", mount.name());
      volume.put("Source", mount.source()).put("Destination", mount.destination());
    }
  }

  /** As at Amazon, a container in the host's network has one empty address. */
  private static void add(ContainerFacts.Network network, ObjectNode json) {
    ContainerFacts.Endpoint own = network.attachment();
    json.put("NetworkMode", network.mode());
    json.putArray("IPv4Addresses").add(own == null ? "" : own.address());
    if (own != null && network.mode().equals("awsvpc")) {
      int address = InetAddresses.coerceToInteger(InetAddresses.forString(own.address()));
      int subnet = address & (int) (-1L << (Integer.SIZE - own.prefixLength()));
      String length = "/" + own.prefixLength();
      json.put("AttachmentIndex", 0)
          .put("MACAddress", own.macAddress())
          .put("IPv4SubnetCIDRBlock", InetAddresses.fromInteger(subnet).getHostAddress() + length)
          .put("SubnetGatewayIpv4Address", own.gateway() + length);
    }
  }

  private static void addLogs(PayloadMessage.OfContainer container, ObjectNode json) {
    JsonNode logs =
        JsonMapper.shared().readTree(container.dockerConfig().hostConfig()).path("LogConfig");
    if (logs.path("Type").isString()) {
      json.set("LogDriver", logs.path("Type"));
    }
    for (Map.Entry<String, JsonNode> option : logs.path("Config").properties()) {
      if (LOG_OPTIONS.contains(option.getKey())) {
        json.withObjectProperty("LogOptions").set(option.getKey(), option.getValue());
      }
    }
  }

  private static @Nullable Instant instant(@Nullable Moment moment) {
    return moment == null ? null : Instant.ofEpochMilli(moment.millis());
  }

  /** Leaves out a field without a value. */
  private static void put(ObjectNode json, String field, @Nullable Object value) {
    switch (value) {
      case null -> {}
      case Integer number -> json.put(field, number);
      default -> json.put(field, value.toString());
    }
  }
}
