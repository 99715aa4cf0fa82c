package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the {@link ServerCheck}s of a task, and finds them again. They become attributes of the
 * task when it is placed, so its scheduler, its manager and its agent always agree on them.
 */
@Internal
public final class ServerChecks {
  /** The value of the label that turns the default check off. */
  private static final String NONE = "none";

  /** The attributes' names end with that of the container. */
  private static final String LABELLED = DockerLabels.HEALTH_CHECK + ".";

  private static final String DEFAULT = "ordinal.default-check.";

  /**
   * Nobody has said how long the server needs to start, and no circuit breaker awaits a verdict.
   */
  private static final String PATIENT = " start-period=300";

  private ServerChecks() {}

  /** The text of a container's label; empty: it asks for no check. */
  private static Optional<String> label(ContainerDefinition container) {
    return Optional.ofNullable(container.dockerLabels())
        .map(labels -> labels.get(DockerLabels.HEALTH_CHECK))
        .filter(text -> !text.equals(NONE));
  }

  public static boolean isAskedBy(ContainerDefinition container) {
    return label(container).isPresent();
  }

  /** Throws {@link EcsException} if the container's label is not valid. */
  public static void validate(ContainerDefinition container) {
    Optional<Integer> port = label(container).map(text -> ServerCheck.parse(text).port());
    if (port.isPresent() && mapping(container, port.get()).isEmpty()) {
      throw EcsException.client(
          "The label %s of container '%s' names the TCP port %d, which is not in its portMappings.",
          DockerLabels.HEALTH_CHECK, container.name(), port.get());
    }
  }

  private static Optional<PortMapping> mapping(ContainerDefinition container, int port) {
    return container.portMappings().stream()
        .filter(each -> "tcp".equals(each.protocol()))
        .filter(each -> each.containerPorts().anyMatch(own -> own == port))
        .findFirst();
  }

  /**
   * Returns the attributes of a new task. A container behind a load balancer gets a default check
   * unless another one counts for its task.
   *
   * @param balancers those of its service
   * @param hasBreaker whether a circuit breaker watches its deployment
   * @param peers some other tasks of its service. Where one speaks HTTP, the new one must as well
   */
  public static List<Attribute> choose(
      TaskDefinition definition,
      List<Service.LoadBalancer> balancers,
      boolean hasBreaker,
      List<Task> peers) {
    List<Attribute> checks = new ArrayList<>();
    for (ContainerDefinition container : definition.containerDefinitions()) {
      if (DockerLabels.of(container).has(DockerLabels.HEALTH_CHECK)) {
        label(container)
            .filter(_ -> isValid(container))
            .ifPresent(text -> checks.add(Attribute.of(LABELLED + container.name(), text)));
      } else if (container.healthCheck() == null || !container.isEssential()) {
        ports(container, balancers)
            .mapToObj(port -> defaultFor(container, port, peers))
            .flatMap(Optional::stream)
            .map(text ->
                Attribute.of(DEFAULT + container.name(), hasBreaker ? text : text + PATIENT))
            .forEach(checks::add);
      }
    }
    return checks;
  }

  /** Release 0.9 registered any text. */
  private static boolean isValid(ContainerDefinition container) {
    try {
      validate(container);
      return true;
    } catch (EcsException invalid) {
      return false;
    }
  }

  private static IntStream ports(
      ContainerDefinition container, List<Service.LoadBalancer> balancers) {
    return balancers.stream()
        .filter(each -> container.name().equals(each.containerName()))
        .flatMap(each -> Stream.ofNullable(each.containerPort()))
        .mapToInt(Integer::intValue)
        .distinct();
  }

  /** Empty for a port of UDP. A server of HTTP/2 need not answer HTTP/1.1. */
  private static Optional<String> defaultFor(
      ContainerDefinition container, int port, List<Task> peers) {
    return mapping(container, port)
        .map(mapping ->
            mapping.appProtocol() == null
                ? peers.stream().anyMatch(peer -> speaksHttp(peer, container.name(), port))
                : mapping.appProtocol().equals("http"))
        .map(isHttp ->
            isHttp
                ? "http://:" + port + "/ status=" + ServerCheck.NO_SERVER_ERROR
                : "auto://:" + port);
  }

  /** A default check that passes without HTTP says so. */
  private static boolean speaksHttp(Task task, String container, int port) {
    return task.progress().containers().stream()
            .filter(each -> each.name().equals(container) && each.health() == HealthStatus.HEALTHY)
            .anyMatch(each ->
                each.failure() == null && ContainerWarnings.in(each.reason()).check() == null)
        && task.setup().attributes().stream()
            .filter(each -> each.name().equals(DEFAULT + container))
            .anyMatch(
                each -> ServerCheck.parse(Objects.requireNonNull(each.value())).port() == port);
  }

  /** The texts of the checks of one container. */
  public static List<String> of(Task task, String container) {
    return task.setup().attributes().stream()
        .filter(each ->
            each.name().equals(LABELLED + container) || each.name().equals(DEFAULT + container))
        .map(each -> Objects.requireNonNull(each.value()))
        .toList();
  }

  /** The checks of all containers. */
  public static Stream<ServerCheck> of(Task task) {
    return task.setup().attributes().stream()
        .filter(each -> each.name().startsWith(LABELLED) || each.name().startsWith(DEFAULT))
        .map(each -> ServerCheck.parse(Objects.requireNonNull(each.value())));
  }

  /** Whether the task has a check that nobody has asked for. */
  public static boolean hasDefault(Task task) {
    return task.setup().attributes().stream().anyMatch(each -> each.name().startsWith(DEFAULT));
  }

  /** Why its checks from outside do not pass; empty: they do, it has none, or nothing is known. */
  public static Optional<String> failure(Task task) {
    return task.progress().containers().stream()
        .flatMap(container -> Stream.ofNullable(ContainerWarnings.in(container.reason()).check()))
        .flatMap(note -> Stream.of(note.split(ContainerWarnings.BETWEEN_CHECKS, -1)))
        .filter(note -> !note.contains(ContainerWarnings.PASSES))
        .findFirst();
  }
}
