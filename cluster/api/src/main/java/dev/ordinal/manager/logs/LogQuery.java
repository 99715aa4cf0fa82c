package dev.ordinal.manager.logs;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects output.
 *
 * @param target a task (its ARN, its ID or a unique prefix of that), a service or a job
 * @param container null: all containers
 * @param sinceMillis leaves out older lines; since 1970
 * @param tail the number of last lines of each container to begin with; null: all
 * @param follow whether to wait for more, until the task has stopped; services and jobs have no end
 */
public record LogQuery(
    String cluster,
    String target,
    @Nullable String container,
    long sinceMillis,
    @Nullable Integer tail,
    boolean follow) {
  /** The kind of the channel. */
  public static final String KIND = "logs";

  public LogQuery {
    Objects.requireNonNull(cluster, "cluster is missing");
    Objects.requireNonNull(target, "target is missing");
    if (tail != null && tail < 0) {
      throw new IllegalArgumentException("tail is 0 or more, not " + tail);
    }
  }

  /** All output so far. */
  public static LogQuery of(String cluster, String target) {
    return new LogQuery(cluster, target, null, 0, null, false);
  }

  public LogQuery withContainer(String name) {
    return new LogQuery(cluster, target, name, sinceMillis, tail, follow);
  }

  public LogQuery withSince(Instant time) {
    return new LogQuery(cluster, target, container, time.toEpochMilli(), tail, follow);
  }

  public LogQuery withTail(int lines) {
    return new LogQuery(cluster, target, container, sinceMillis, lines, follow);
  }

  public LogQuery following() {
    return new LogQuery(cluster, target, container, sinceMillis, tail, true);
  }
}
