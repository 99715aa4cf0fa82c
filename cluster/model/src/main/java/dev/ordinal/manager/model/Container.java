package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state of one container of a task. */
public record Container(
    String containerArn,
    String taskArn,
    String name,
    TaskStatus lastStatus,
    @Nullable Integer exitCode,
    @Nullable String reason,
    List<NetworkBinding> networkBindings,
    @JsonUnwrapped Spec spec,
    @JsonUnwrapped Observed runtime) {
  /** How the reason begins if the container runs a cached image, because its pull failed. */
  @Internal public static final String CACHED_IMAGE = "CachedImageWarning: ";

  public Container {
    networkBindings = Lists.copyOrEmpty(networkBindings);
  }

  /**
   * The address at which a port of the container is reached. Amazon's agent reports a range of
   * ports as one binding, whose two single ports are 0.
   */
  public record NetworkBinding(
      @Nullable String bindIP,
      int containerPort,
      int hostPort,
      @Nullable String protocol,
      @Nullable String containerPortRange,
      @Nullable String hostPortRange) {
    /** Of one port. */
    public NetworkBinding(
        @Nullable String bindIP, int containerPort, int hostPort, @Nullable String protocol) {
      this(bindIP, containerPort, hostPort, protocol, null, null);
    }
  }

  /** The container's address in the network of its instance's container engine. */
  public record NetworkInterface(String privateIpv4Address) {}

  /** From the definition and the overrides; null: not set, or stored by an older version. */
  public record Spec(
      @Nullable String image,
      @Nullable String cpu,
      @Nullable String memory,
      @Nullable String memoryReservation,
      @Nullable List<String> gpuIds) {}

  /**
   * What the agent has observed.
   *
   * @param runtimeId the ID of the Docker container or of the process
   * @param healthStatus null: not reported
   */
  public record Observed(
      @Nullable String runtimeId,
      @Nullable String imageDigest,
      @Nullable HealthStatus healthStatus,
      List<NetworkInterface> networkInterfaces) {
    public static final Observed NOTHING = new Observed(null, null, null, List.of());

    public Observed {
      networkInterfaces = Lists.copyOrEmpty(networkInterfaces);
    }

    /** Only the result of a health check. */
    public static Observed of(HealthStatus health) {
      return new Observed(null, null, health, List.of());
    }

    private Observed after(Observed report) {
      return new Observed(
          report.runtimeId == null ? runtimeId : report.runtimeId,
          report.imageDigest == null ? imageDigest : report.imageDigest,
          report.healthStatus == null ? healthStatus : report.healthStatus,
          report.networkInterfaces.isEmpty() ? networkInterfaces : report.networkInterfaces);
    }
  }

  /** The same with the GPUs of these IDs. */
  public Container withGpus(List<String> ids) {
    Spec with = new Spec(spec.image, spec.cpu, spec.memory, spec.memoryReservation, ids);
    return new Container(
        containerArn, taskArn, name, lastStatus, exitCode, reason, networkBindings, with, runtime);
  }

  /** Its reason, unless that is only a warning. */
  @Internal
  public @Nullable String failure() {
    return ContainerWarnings.in(reason).isEmpty() ? reason : null;
  }

  public HealthStatus health() {
    return Objects.requireNonNullElse(runtime.healthStatus, HealthStatus.UNKNOWN);
  }

  /** Returns the state after {@code report}. What the report does not mention stays. */
  Container after(TaskReport.OfContainer report) {
    boolean later = report.status().compareTo(lastStatus) > 0;
    return new Container(
        containerArn,
        taskArn,
        name,
        later ? report.status() : lastStatus,
        report.exitCode() != null ? report.exitCode() : exitCode,
        ContainerWarnings.after(reason, report),
        report.networkBindings().isEmpty() ? networkBindings : report.networkBindings(),
        spec,
        runtime.after(report.runtime()));
  }
}
