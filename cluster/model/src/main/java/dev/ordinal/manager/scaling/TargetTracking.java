package dev.ordinal.manager.scaling;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.scaling.ScalingPolicy.Goal;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides the count of a service. It grows after a minute above its target, and shrinks by the
 * highest use of five minutes. It also shrinks less than it could, so that the next step is no
 * growth.
 *
 * @param history has at least one observation
 * @param isDeploying whether a deployment keeps it from shrinking
 * @param ceiling the most tasks that the ceiling of its share allows
 */
public record TargetTracking(
    ScalableTarget target, UseHistory history, boolean isDeploying, long ceiling, Moment now) {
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
    if (bounds.suspended().in()) {
      return Optional.empty();
    } else if (desired() > bounds.max()) {
      return Optional.of(new Decision(bounds.max(), "its maximum is " + bounds.max()));
    }
    return shrinking()
        .map(wanted ->
            isDeploying ? new Decision(desired(), "its deployment has not ended") : wanted)
        .or(this::blindness);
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
        .flatMap(policy ->
            lastingNeed(policy)
                .filter(need -> policy.goal().mayGrow(need.count - desired(), target.last(), now))
                .stream())
        .max(Comparator.comparingInt(Decision::count))
        .map(wanted -> atMost(wanted, target.bounds().max(), "its maximum"))
        .filter(wanted -> wanted.count > desired())
        .map(wanted ->
            ceiling <= desired()
                ? new Decision(desired(), "its share is at its ceiling")
                : atMost(wanted, ceiling, "the ceiling of its share"));
  }

  private static Decision atMost(Decision wanted, long most, String limit) {
    return wanted.count <= most
        ? wanted
        : new Decision((int) most, "%s; %s allows no more".formatted(wanted.reason, limit));
  }

  /** The median sizes the step, because the first observation may show only a part of a rise. */
  private Optional<Decision> lastingNeed(ScalingPolicy policy) {
    return history
        .last(GROW_AFTER)
        .map(window ->
            window.stream()
                .map(each -> need(policy, each, policy.goal().percent()))
                .sorted(Comparator.comparingInt(Decision::count))
                .toList())
        .filter(needs -> needs.getFirst().count > desired())
        .map(needs -> needs.get(needs.size() / 2));
  }

  private Optional<Decision> shrinking() {
    List<Goal> goals = target.policies().stream().map(ScalingPolicy::goal).toList();
    List<Observation> window = history.last(SHRINK_AFTER).orElse(List.of());
    if (window.isEmpty()
        || goals.stream().allMatch(Goal::onlyGrows)
        || !goals.stream().allMatch(goal -> goal.onlyGrows() || goal.mayShrink(target.last(), now))
        || !goals.stream()
            .allMatch(goal -> window.stream().allMatch(each -> each.allowsShrinking(goal)))) {
      return Optional.empty();
    }
    Decision wanted = highestNeed(window);
    // While the end of a fall is leaving the window, a moment's wait saves a second step.
    boolean isFalling =
        highestNeed(window.subList(2, window.size())).count < HEADROOM * wanted.count;
    return Optional.of(wanted).filter(_ -> !isFalling && wanted.count < desired());
  }

  /** A policy that only grows counts too, or it would undo the step. */
  private Decision highestNeed(List<Observation> window) {
    Decision most =
        target.policies().stream()
            .map(policy -> highestNeed(policy, window))
            .max(Comparator.comparingInt(Decision::count))
            .orElseThrow();
    // Without a task nothing is measured, so the service would never grow again.
    return new Decision(Math.max(most.count, Math.max(1, target.bounds().min())), most.reason);
  }

  private static Decision highestNeed(ScalingPolicy policy, List<Observation> window) {
    Goal goal = policy.goal();
    Observation highest =
        Collections.max(
            window,
            Comparator.comparingDouble(each -> each.serving() * each.percent(goal.metric())));
    return need(policy, highest, HEADROOM * goal.percent());
  }

  private static Decision need(ScalingPolicy policy, Observation seen, double percent) {
    Goal goal = policy.goal();
    return new Decision(
        seen.needed(goal.metric(), percent),
        "its tasks used %s %% of their %s, and policy %s aims at %s %%"
            .formatted(
                Math.round(seen.percent(goal.metric())),
                goal.metric().word(),
                policy.name(),
                goal.percentText()));
  }

  /** Reports measurements that have been missing for long. */
  private Optional<Decision> blindness() {
    return history
        .last(SHRINK_AFTER)
        .flatMap(window ->
            target.policies().stream()
                .map(policy -> policy.goal().metric())
                .filter(metric ->
                    window.stream().allMatch(each -> each.measured(metric) < each.serving()))
                .findFirst()
                .map(metric ->
                    new Decision(
                        desired(),
                        "the use of %s is unknown for some tasks, or they reserve none"
                            .formatted(metric.word()))));
  }
}
