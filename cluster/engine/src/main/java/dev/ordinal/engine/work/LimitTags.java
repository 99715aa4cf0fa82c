package dev.ordinal.engine.work;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the limits of a task from its tags. */
public final class LimitTags {
  private LimitTags() {}

  /**
   * Returns the limits that these tags set.
   *
   * @throws EcsException if the value of one is not valid
   */
  public static TaskLimits of(List<Tag> tags) {
    TaskLimits limits = TaskLimits.NONE;
    for (Tag tag : tags) {
      try {
        limits =
            switch (tag.key()) {
              case TaskLimits.RUN_TAG -> parse(tag.value(), null).or(limits);
              case TaskLimits.LOST_AFTER_TAG -> parse(null, tag.value()).or(limits);
              default -> limits;
            };
      } catch (IllegalArgumentException invalid) {
        throw EcsException.invalid("The tag %s is not valid: %s.", tag.key(), invalid.getMessage());
      }
    }
    return limits;
  }

  /** Returns the limits that a user has written. Null means none. */
  public static TaskLimits parse(@Nullable String run, @Nullable String lostAfter) {
    return new TaskLimits(
        run == null ? null : seconds(run), lostAfter == null ? null : seconds(lostAfter));
  }

  /** Parses a number of seconds, or a duration with units. */
  public static long seconds(String text) {
    String plain = text.strip();
    Optional<Duration> time = Durations.parse(plain.matches("\\d+") ? plain + "s" : plain);
    return seconds(
        time.orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is no duration; write one such as 90s, 30m or 2h".formatted(text))));
  }

  /** Returns the length of {@code time}, rounded up. */
  public static long seconds(Duration time) {
    return time.toSeconds() + Integer.signum(time.toNanosPart());
  }
}
