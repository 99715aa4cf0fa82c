package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The times and bounds that the operator has set for the tasks of a cluster.
 *
 * @param lostAfterSeconds the default of {@link TaskLimits#lostAfterSeconds} for new tasks
 * @param alwaysWaits whether every {@code RunTask} may wait for capacity. Otherwise only those for
 *     Fargate, or for a capacity provider with managed scaling, may
 * @param waitSeconds how long such a task may wait
 * @param waitingMax how many may wait
 * @param tokenSeconds the lifetime of the tokens of tasks; null: the default
 */
@Internal
public record ClusterLimits(
    @Nullable Long lostAfterSeconds,
    boolean alwaysWaits,
    long waitSeconds,
    int waitingMax,
    @Nullable Long tokenSeconds) {
  /** Tokens are renewed with a heartbeat, after a third of their lifetime. */
  public static final Duration TOKEN_MIN = Duration.ofSeconds(15);

  public static final Duration TOKEN_MAX = Duration.ofHours(1);

  private static final long TOKEN_SECONDS = 300;

  /** Amazon ECS also lets a task wait for 30 minutes. */
  public static final ClusterLimits DEFAULT = new ClusterLimits(null, false, 1_800, 1_000, null);

  /** Every manager plans all waiting tasks. */
  public static final int WAITING_MAX = 10_000;

  public ClusterLimits {
    var _ = new TaskLimits(null, lostAfterSeconds);
    TaskLimits.check("the wait of a task", waitSeconds, 1);
    tokenSeconds = Objects.requireNonNullElse(tokenSeconds, TOKEN_SECONDS);
    if (tokenSeconds < TOKEN_MIN.toSeconds() || tokenSeconds > TOKEN_MAX.toSeconds()) {
      throw new IllegalArgumentException(
          "the lifetime of a token is 15s to 1h, not %ds".formatted(tokenSeconds));
    }
    if (waitingMax < 0 || waitingMax > WAITING_MAX) {
      throw new IllegalArgumentException(
          "0 to %d tasks can wait in a cluster, not %d".formatted(WAITING_MAX, waitingMax));
    }
  }

  public Duration tokenLifetime() {
    return Duration.ofSeconds(Objects.requireNonNull(tokenSeconds));
  }

  /** Returns the limits of a task that sets none. */
  public TaskLimits ofTasks() {
    return new TaskLimits(null, lostAfterSeconds);
  }
}
