package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The deployment circuit breaker of a service ("DeploymentCircuitBreaker" in the API of Amazon
 * ECS).
 *
 * @param enable whether a deployment fails once enough of its tasks have failed
 * @param rollback whether the service then returns to its last successful deployment
 * @param resetOnHealthyTask whether a healthy task resets the failure count; null: it does
 * @param thresholdConfiguration null: half of the desired count, at least 3 and at most 200
 */
@Internal
public record CircuitBreaker(
    boolean enable,
    boolean rollback,
    @Nullable Boolean resetOnHealthyTask,
    @Nullable Threshold thresholdConfiguration) {
  public static final CircuitBreaker DISABLED = new CircuitBreaker(false, false, null, null);

  private static final Threshold DEFAULT = new Threshold(ThresholdType.BOUNDED_PERCENT, 50);
  private static final int BOUNDED_MIN = 3;
  private static final int BOUNDED_MAX = 200;
  private static final long PERCENT = 100;

  /** How the value of a threshold is read. */
  public enum ThresholdType {
    /** A number of tasks. */
    COUNT,
    /** A percentage of the desired count, but 3 to 200 tasks. */
    BOUNDED_PERCENT,
    /** A percentage of the desired count. */
    UNBOUNDED_PERCENT
  }

  /** The number of failed tasks that fails a deployment. */
  public record Threshold(ThresholdType type, int value) {}

  /** The number of failed tasks that fails a deployment of {@code desiredCount} tasks. */
  public long threshold(long desiredCount) {
    Threshold threshold = thresholdConfiguration == null ? DEFAULT : thresholdConfiguration;
    long share = Math.ceilDiv(desiredCount * threshold.value(), PERCENT);
    return switch (threshold.type()) {
      case COUNT -> threshold.value();
      case BOUNDED_PERCENT -> Math.clamp(share, BOUNDED_MIN, BOUNDED_MAX);
      case UNBOUNDED_PERCENT -> Math.max(1, share);
    };
  }

  /** The failures that count against the threshold. */
  public int failureCount(ServiceDeployment.Failures failures) {
    return Boolean.FALSE.equals(resetOnHealthyTask) ? failures.total() : failures.consecutive();
  }
}
