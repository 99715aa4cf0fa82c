package dev.ordinal.manager.output;

import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Task;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A container of a task, as the store described it at one moment. */
public record ContainerRef(Task task, Container container) {
  /** All containers of a task. */
  public static Stream<ContainerRef> of(Task task) {
    return task.progress().containers().stream().map(each -> new ContainerRef(task, each));
  }

  public String name() {
    return container.name();
  }

  /** Unique among the containers of all clusters. */
  public String key() {
    return String.join("/", task.clusterName(), task.id(), name());
  }

  /** Whether it has run and ended for good. */
  boolean hasRun() {
    return task.progress().isStopped() && container.exitCode() != null;
  }

  /** Asks for its output within these ranges, without following. */
  public OutputRequest request(
      OutputRequest.Range millis,
      OutputRequest.Range positions,
      OutputRequest.@Nullable Tail tail) {
    return new OutputRequest(task.id(), name(), millis, positions, tail, false, hasRun());
  }

  /** A remark about this container. */
  public LogEntry notice(Instant time, @Nullable String text) {
    return LogEntry.notice(task.id(), name(), time, String.valueOf(text));
  }
}
