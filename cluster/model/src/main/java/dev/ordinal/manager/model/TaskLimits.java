package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The times after which a task is stopped. They are fixed at its launch, because its agent must
 * know them before it is cut off. Null means never.
 *
 * @param runSeconds how long it may run, from the moment at which it is {@code RUNNING}
 * @param lostAfterSeconds how long its agent may be cut off. The agent then stops the task, and has
 *     killed it {@link #KILL_DELAY} later. A manager gives it up {@link #LOSS_DELAY} later
 */
@Internal
public record TaskLimits(@Nullable Long runSeconds, @Nullable Long lostAfterSeconds) {
  public static final TaskLimits NONE = new TaskLimits(null, null);

  public static final String RUN_TAG = WorkOption.TIME_LIMIT.tag();
  public static final String LOST_AFTER_TAG = WorkOption.LOST_AFTER.tag();

  /** An agent that is cut off gives its containers this much time to stop. */
  public static final Duration KILL_DELAY = Duration.ofSeconds(10);

  /** It exceeds {@link #KILL_DELAY} by the time for a late heartbeat and a slow engine. */
  public static final Duration LOSS_DELAY = Duration.ofSeconds(30);

  /** An agent may need almost this long to turn to another manager. */
  private static final long LOST_AFTER_SECONDS_MIN = 60;

  public static final long SECONDS_MAX = Duration.ofDays(3_650).toSeconds();

  public TaskLimits {
    check("a time limit", runSeconds, 1);
    check("the time after which a task is lost", lostAfterSeconds, LOST_AFTER_SECONDS_MIN);
  }

  /** Throws {@link IllegalArgumentException} unless {@code seconds} is null or in its range. */
  static void check(String what, @Nullable Long seconds, long least) {
    if (seconds != null && (seconds < least || seconds > SECONDS_MAX)) {
      throw new IllegalArgumentException(
          "%s must be between %d s and ten years, not %d s".formatted(what, least, seconds));
    }
  }

  /** Returns these limits, with the missing ones taken from {@code defaults}. */
  public TaskLimits or(TaskLimits defaults) {
    return new TaskLimits(
        runSeconds == null ? defaults.runSeconds : runSeconds,
        lostAfterSeconds == null ? defaults.lostAfterSeconds : lostAfterSeconds);
  }
}
