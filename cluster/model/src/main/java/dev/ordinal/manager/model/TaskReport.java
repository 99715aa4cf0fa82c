package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report about a task. Reports can arrive late, twice, and in any order.
 *
 * @param status null: the report is only about containers
 */
@Internal
public record TaskReport(
    @Nullable TaskStatus status,
    @Nullable String reason,
    List<OfContainer> containers,
    @JsonUnwrapped TaskTimes times) {
  public TaskReport {
    containers = Lists.copyOrEmpty(containers);
  }

  /** Without times. */
  public TaskReport(
      @Nullable TaskStatus status, @Nullable String reason, List<OfContainer> containers) {
    this(status, reason, containers, TaskTimes.NONE);
  }

  /** The part about one container. */
  public record OfContainer(
      @JsonProperty("containerName") String name,
      TaskStatus status,
      @Nullable Integer exitCode,
      @Nullable String reason,
      List<Container.NetworkBinding> networkBindings,
      @JsonUnwrapped Container.Observed runtime) {
    public OfContainer {
      networkBindings = Lists.copyOrEmpty(networkBindings);
    }

    /** Without health, image and address. */
    public OfContainer(
        String name,
        TaskStatus status,
        @Nullable Integer exitCode,
        @Nullable String reason,
        List<Container.NetworkBinding> networkBindings) {
      this(name, status, exitCode, reason, networkBindings, Container.Observed.NOTHING);
    }
  }
}
