package dev.ordinal.ecscli;

import dev.ordinal.manager.model.Service;
import dev.ordinal.terminal.Within;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for deployments and load balancers of a service. */
final class ServiceOptions {
  @Within(min = 0)
  @Option(
      names = "--deployment-max-percent",
      paramLabel = "N",
      description = "The most tasks during a deployment, in percent of the desired number.")
  private @Nullable Integer maximum;

  @Within(min = 0)
  @Option(
      names = "--deployment-min-healthy-percent",
      paramLabel = "N",
      description =
          "The least healthy tasks during a deployment, in percent of the desired number.")
  private @Nullable Integer minimum;

  @Option(
      names = "--target-group-arn",
      paramLabel = "ARN",
      description = "The load balancer's target group.")
  private @Nullable String targetGroup;

  @Option(names = "--load-balancer-name", paramLabel = "NAME", description = "The load balancer.")
  private @Nullable String balancer;

  @Option(
      names = "--container-name",
      paramLabel = "NAME",
      description = "The container that gets its requests.")
  private @Nullable String container;

  @Within(min = 1, max = 65_535)
  @Option(names = "--container-port", paramLabel = "PORT", description = "The container's port.")
  private @Nullable Integer port;

  @Option(names = "--role", paramLabel = "ANY", description = "Has no effect.")
  void ignore(String any) {}

  /** For {@code CreateService} and {@code UpdateService}. */
  Map<String, Object> deployment() {
    return maximum == null && minimum == null
        ? Map.of()
        : Map.of("deploymentConfiguration", new Limits(maximum, minimum));
  }

  /** For {@code CreateService} alone. */
  Map<String, Object> balancing() {
    var asked = new Service.LoadBalancer(targetGroup, balancer, container, port);
    boolean isGiven = !asked.equals(new Service.LoadBalancer(null, null, null, null));
    return isGiven ? Map.of("loadBalancers", List.of(asked)) : Map.of();
  }

  private record Limits(
      @Nullable Integer maximumPercent, @Nullable Integer minimumHealthyPercent) {}
}
