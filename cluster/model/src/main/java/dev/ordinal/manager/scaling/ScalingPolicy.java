package dev.ordinal.manager.scaling;

import dev.ordinal.manager.model.Moment;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A policy of target tracking. */
public record ScalingPolicy(String name, String arn, Moment createdAt, Goal goal) {
  /** What a policy tracks. */
  public enum Metric {
    CPU("CPU", "ECSServiceAverageCPUUtilization"),
    MEMORY("memory", "ECSServiceAverageMemoryUtilization");

    private final String word;
    private final String wireName;

    Metric(String word, String wireName) {
      this.word = word;
      this.wireName = wireName;
    }

    public String word() {
      return word;
    }

    public String wireName() {
      return wireName;
    }
  }

  /**
   * The settings of a policy, as they were given.
   *
   * @param percent the wanted use of a task, relative to what it reserves
   * @param outCooldownSeconds the least time from one growth to the next, unless that is larger;
   *     null: the default
   * @param inCooldownSeconds the least time from one shrinking to the next, unless a growth lies
   *     between; null: the default
   */
  public record Goal(
      Metric metric,
      double percent,
      @Nullable Integer outCooldownSeconds,
      @Nullable Integer inCooldownSeconds,
      boolean onlyGrows) {
    private static final int COOLDOWN_SECONDS = 300;

    public String percentText() {
      return BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString();
    }

    boolean mayGrow(int step, ScalableTarget.LastChanges last, Moment now) {
      return step > last.grownBy() || hasPassed(last.grownAt(), outCooldownSeconds, now);
    }

    boolean mayShrink(ScalableTarget.LastChanges last, Moment now) {
      return hasPassed(last.shrunkAt(), inCooldownSeconds, now);
    }

    private static boolean hasPassed(
        @Nullable Moment since, @Nullable Integer seconds, Moment now) {
      return since == null
          || now.millis() - since.millis()
              >= Duration.ofSeconds(Objects.requireNonNullElse(seconds, COOLDOWN_SECONDS))
                  .toMillis();
    }
  }
}
