package dev.ordinal.manager.scaling;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.time.Duration;
import java.util.List;
import dev.ordinal.manager.model.Moment;
import java.util.Optional;
import dev.ordinal.manager.scaling.ScalingPolicy.Goal;

/**
 * Decides the count of a service. It grows by the lowest use of a minute, and shrinks by the highest
 * of five. It also shrinks less than it could, so that the next step is no growth.
 *
 * @param history has at least one observation
 * @param ceiling the most tasks that the ceiling of its share allows
 */
public record TargetTracking(ScalableTarget target, UseHistory history, boolean isDeploying, long ceiling, Moment now) {
  static final Duration GROW_AFTER = Duration.ofMinutes(1);
  static final Duration SHRINK_AFTER = Duration.ofMinutes(5);

  /** After a shrinking, the use is at most this part of the target. */
  private static final double HEADROOM = 0.9;

  /**
   * A count with its reason. If it is the present count, the reason says what prevents a change.
   */
  public record Decision(int count, String reason) {}

  /** Empty if there is nothing to do or to say. */
  public Optional<Decision> decide() {
    ScalableTarget.Bounds bounds = target.bounds();
    Optional<Decision> more = bounds.suspended().out() ? Optional.empty() : growth();
    if (more.isPresent()) {
      return more;
    }
    return bounds.suspended().in() || isDeploying ? Optional.empty() : shrinking().or(this::blindness);
  }

  private int desired() {
    return history.all().getLast().desired();
  }

  private Optional<Decision> growth() {
    int min = target.bounds().min();
    if (desired() < min) {
      return Optional.of(new Decision(min, "its minimum is " + min));
    }
    return target.policies().stream()
        .filter(policy -> policy.goal().mayGrow(target.last(), now))
        .flatMap(policy -> lowestNeed(policy).stream())
        .max(Comparator.comparingInt(Decision::count))
        .map(wanted -> atMost(wanted, target.bounds().max(), "its maximum"))
        .filter(wanted -> wanted.count > desired())
        .map(wanted -> ceiling <= desired() ? new Decision(desired(), "its share is at its ceiling") : atMost(wanted, ceiling, "the ceiling of its share"));
  }

  private static Decision atMost(Decision wanted, long most, String limit) {
    return wanted.count <= most ? wanted : new Decision((int) most, "%s; %s allows no more".formatted(wanted.reason, limit));
  }

  private Optional<Decision> lowestNeed(ScalingPolicy policy) {
    return history.last(GROW_AFTER).map(window -> {
      Goal goal = policy.goal();
      Observation lowest = Collections.min(window, Comparator.comparingInt(each -> each.needed(goal.metric(), goal.percent())));
      return need(policy, lowest, goal.percent());
    });
  }

  private Optional<Decision> shrinking() {
    int max = target.bounds().max();
    if (desired() > max) {
      return Optional.of(new Decision(max, "its maximum is " + max));
    }
    List<Goal> goals = target.policies().stream().map(ScalingPolicy::goal).toList();
    List<Observation> window = history.last(SHRINK_AFTER).orElse(List.of());
    if (window.isEmpty()
        || goals.stream().allMatch(Goal::onlyGrows)
        || !goals.stream().allMatch(goal -> goal.onlyGrows() || goal.mayShrink(target.last(), now))
        || !goals.stream().allMatch(goal -> window.stream().allMatch(each -> each.isComplete(goal.metric())))) {
      return Optional.empty();
    }
    // Without a task nothing is measured, so the service would never grow again.
    int least = Math.max(1, target.bounds().min());
    // A policy that only grows counts too, or it would undo this step.
    return target.policies().stream()
        .map(policy -> highestNeed(policy, window))
        .max(Comparator.comparingInt(Decision::count))
        .map(wanted -> new Decision(Math.max(least, wanted.count), wanted.reason))
        .filter(wanted -> wanted.count < desired());
  }

  private static Decision highestNeed(ScalingPolicy policy, List<Observation> window) {
    Goal goal = policy.goal();
    Observation highest = Collections.max(window, Comparator.comparingDouble(each -> each.serving() * each.percent(goal.metric())));
    return need(policy, highest, HEADROOM * goal.percent());
  }

  private static Decision need(ScalingPolicy policy, Observation seen, double percent) {
    Goal goal = policy.goal();
    return new Decision(seen.needed(goal.metric(), percent),
        "its tasks used %s %% of their %s, and policy %s aims at %s %%".formatted(Math.round(seen.percent(goal.metric())), goal.metric().word(), policy.name(), BigDecimal.valueOf(goal.percent()).stripTrailingZeros().toPlainString()));
  }

  /** Reports measurements that have been missing for long. */
  private Optional<Decision> blindness() {
    return history.last(SHRINK_AFTER).flatMap(window -> target.policies().stream()
        .map(policy -> policy.goal().metric())
        .filter(metric -> window.stream().allMatch(each -> each.measured(metric) < each.serving()))
        .findFirst()
        .map(metric -> new Decision(desired(), "the use of %s is unknown for some tasks. They must reserve it, and their agents must measure".formatted(metric.word()))));
  }
}
