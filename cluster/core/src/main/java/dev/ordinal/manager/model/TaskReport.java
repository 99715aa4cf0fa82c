package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report about a task. Reports can arrive late, twice, and in any order.
 *
 * @param status null: the report is only about containers
 */
public record TaskReport(
    @Nullable TaskStatus status, @Nullable String reason, List<OfContainer> containers) {
  public TaskReport {
    containers = Lists.copyOrEmpty(containers);
  }

  /** The part about one container. */
  public record OfContainer(
      @JsonProperty("containerName") String name,
      TaskStatus status,
      @Nullable Integer exitCode,
      @Nullable String reason,
      List<Container.NetworkBinding> networkBindings) {
    public OfContainer {
      networkBindings = Lists.copyOrEmpty(networkBindings);
    }
  }
}
