package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.HealthStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a runtime knows about a container that it has created.
 *
 * @param id Docker's, or that of the process
 * @param name in the runtime
 * @param health null: it has no health check
 */
public record ContainerFacts(
    String id,
    String name,
    String imageId,
    Map<String, String> labels,
    Run run,
    @Nullable Health health,
    List<NetworkBinding> ports,
    Network network,
    List<Mount> mounts) {
  /**
   * The container's latest run.
   *
   * @param startedAt null: it has not started
   * @param finishedAt null: it has not ended, and so has no exit code
   */
  public record Run(
      Instant createdAt,
      @Nullable Instant startedAt,
      @Nullable Instant finishedAt,
      @Nullable Integer exitCode) {}

  /** The state of the health check, with the result of its latest run if that is known. */
  public record Health(HealthStatus status, @Nullable Integer exitCode, @Nullable String output) {}

  /**
   * The container's place in the network.
   *
   * @param mode as in a task definition
   * @param attachment null: it has no address of its own
   */
  public record Network(String mode, @Nullable Endpoint attachment) {}

  /** An IPv4 address, and the length of its subnet's prefix in bits. */
  public record Endpoint(String address, int prefixLength, String gateway, String macAddress) {}

  /**
   * A mounted volume.
   *
   * @param name in Docker; null: it is a folder of the host
   */
  public record Mount(@Nullable String name, String source, String destination) {}
}
