package dev.ordinal.manager.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * The network of a task in mode {@code awsvpc}, in the form of ECS. It describes the task's network
 * namespace; no network interface of Amazon EC2 exists.
 */
public record Attachment(
    String id, String type, String status, List<ContainerDefinition.KeyValuePair> details) {
  private static final String TYPE = "ElasticNetworkInterface";
  private static final String ADDRESS = "privateIPv4Address";

  public Attachment {
    details = Lists.copyOrEmpty(details);
  }

  /** The attachment of a new task. */
  public static Attachment pending(String id, List<String> subnets, List<String> securityGroups) {
    return new Attachment(
        id,
        TYPE,
        "PRECREATED",
        Stream.concat(
                subnets.stream().map(each -> detail("subnetId", each)),
                securityGroups.stream().map(each -> detail("securityGroupId", each)))
            .toList());
  }

  /** Returns the attachment of a task with this progress. */
  Attachment after(Task.Progress progress) {
    Stream<ContainerDefinition.KeyValuePair> address =
        progress.containers().stream()
            .flatMap(container -> container.runtime().networkInterfaces().stream())
            .limit(1)
            .map(each -> detail(ADDRESS, each.privateIpv4Address()));
    return new Attachment(
        id,
        type,
        switch (progress.lastStatus()) {
          case PENDING -> status;
          case RUNNING -> "ATTACHED";
          case STOPPED -> "DELETED";
        },
        Stream.concat(details.stream().filter(each -> !ADDRESS.equals(each.name())), address)
            .toList());
  }

  /** Adds the ID of the interface, once the task has an instance. */
  Attachment described(Task task) {
    var named = Stream.of(detail("networkInterfaceId", Ec2Ids.ofInterface(task)));
    return task.isPlaced()
        ? new Attachment(id, type, status, Stream.concat(details.stream(), named).toList())
        : this;
  }

  private static ContainerDefinition.KeyValuePair detail(String name, String value) {
    return new ContainerDefinition.KeyValuePair(name, value);
  }
}
