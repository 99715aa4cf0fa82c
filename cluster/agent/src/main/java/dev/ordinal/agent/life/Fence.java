package dev.ordinal.agent.life;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.TaskLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Decides which tasks must stop because their agent is cut off. It is cut off since the last time
 * at which a manager confirmed that the store has it as connected. A later confirmation does not
 * take a decision back, as managers may have given the task up by then.
 *
 * <p>Tasks are named by their ARNs. Times are those of one monotonic clock.
 */
@Internal
public final class Fence {
  private final Map<String, Duration> limits = new TreeMap<>();

  /** When each task that must stop has reached its limit. */
  private final Map<String, Long> reachedNanos = new HashMap<>();

  private OptionalLong confirmedNanos = OptionalLong.empty();

  /** Begins to watch a task. Without a confirmation so far, it must stop. */
  public void watch(String task, Duration lostAfter) {
    limits.putIfAbsent(task, lostAfter);
  }

  /** Watches a task that an earlier agent had decided to stop. It has had its time for that. */
  public void watchFenced(String task, Duration lostAfter, long nowNanos) {
    watch(task, lostAfter);
    reachedNanos.put(task, nowNanos - TaskLimits.KILL_DELAY.toNanos());
  }

  public void forget(String task) {
    limits.remove(task);
    reachedNanos.remove(task);
  }

  /** Takes a confirmation that was made at {@code atNanos}. */
  public void confirm(long atNanos, long nowNanos) {
    expire(nowNanos);
    if (confirmedNanos.isEmpty() || atNanos - confirmedNanos.getAsLong() > 0) {
      confirmedNanos = OptionalLong.of(atNanos);
    }
  }

  /** The time of the last confirmation; empty: there was none. */
  public OptionalLong confirmedNanos() {
    return confirmedNanos;
  }

  /** How a task must stop now; empty: it may run. */
  public Optional<LifeEvent.CutOff> verdict(String task, long nowNanos) {
    Duration limit = limits.get(task);
    if (limit == null) {
      return Optional.empty();
    }
    expire(task, limit, nowNanos);
    return Optional.ofNullable(reachedNanos.get(task))
        .map(reached -> TaskLimits.KILL_DELAY.minusNanos(nowNanos - reached))
        .map(left -> new LifeEvent.CutOff(limit, left.isNegative() ? Duration.ZERO : left));
  }

  /** The time until the next task reaches its limit; empty: there is no such task. */
  public Optional<Duration> untilNext(long nowNanos) {
    expire(nowNanos);
    return limits.entrySet().stream()
        .filter(each -> !reachedNanos.containsKey(each.getKey()))
        .map(each -> each.getValue().minusNanos(nowNanos - confirmedNanos.orElseThrow()))
        .min(Duration::compareTo);
  }

  private void expire(long nowNanos) {
    limits.forEach((task, limit) -> expire(task, limit, nowNanos));
  }

  private void expire(String task, Duration limit, long nowNanos) {
    long due = confirmedNanos.isEmpty() ? nowNanos : confirmedNanos.getAsLong() + limit.toNanos();
    if (nowNanos - due >= 0) {
      reachedNanos.putIfAbsent(task, due);
    }
  }
}
