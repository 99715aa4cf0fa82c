package dev.ordinal.manager.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one container of a task. */
public record Container(
    String containerArn,
    String taskArn,
    String name,
    TaskStatus lastStatus,
    @Nullable Integer exitCode,
    @Nullable String reason,
    List<NetworkBinding> networkBindings) {
  public Container {
    networkBindings = Lists.copyOrEmpty(networkBindings);
  }

  /** The address at which a port of the container is reached. */
  public record NetworkBinding(
      @Nullable String bindIP, int containerPort, int hostPort, @Nullable String protocol) {}

  /** Returns the state after {@code report}. What the report does not mention stays. */
  Container after(TaskReport.OfContainer report) {
    boolean later = report.status().compareTo(lastStatus) > 0;
    return new Container(
        containerArn,
        taskArn,
        name,
        later ? report.status() : lastStatus,
        report.exitCode() != null ? report.exitCode() : exitCode,
        report.reason() != null ? report.reason() : reason,
        report.networkBindings().isEmpty() ? networkBindings : report.networkBindings());
  }
}
