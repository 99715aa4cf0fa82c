package dev.ordinal.manager.scaling;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored record of a service that scales by itself. Its policies are sorted by name. */
public record ScalableTarget(
    Identity identity,
    Bounds bounds,
    List<Tag> tags,
    List<ScalingPolicy> policies,
    LastChanges last) {
  public ScalableTarget {
    Stream.of(identity, bounds, last).forEach(Objects::requireNonNull);
    tags = List.copyOf(tags);
    policies = policies.stream().sorted(Comparator.comparing(ScalingPolicy::name)).toList();
  }

  /**
   * What never changes.
   *
   * @param serviceCreatedAt tells its service from a later one of the same name
   */
  public record Identity(
      String arn, String cluster, String service, Moment serviceCreatedAt, Moment createdAt) {
    public String resourceId() {
      return "service/" + cluster + "/" + service;
    }
  }

  /**
   * What a registration sets.
   *
   * @param roleArn is only kept
   */
  public record Bounds(int min, int max, Suspended suspended, String roleArn) {}

  /** The kinds of scaling that are switched off. Nothing here scales by a schedule. */
  public record Suspended(boolean in, boolean out, boolean scheduled) {
    public static final Suspended NONE = new Suspended(false, false, false);
  }

  /**
   * The times from which cooldowns count, by the store's clock. Null means never.
   *
   * @param changedAt the last growth or shrinking
   * @param grownBy the tasks that the last growth has added; 0 in a row of release 0.6.0
   */
  public record LastChanges(@Nullable Moment grownAt, @Nullable Moment changedAt, int grownBy) {
    public static final LastChanges NONE = new LastChanges(null, null, 0);

    /** Returns the time of the last change, if that was a shrinking. */
    @Nullable Moment shrunkAt() {
      return Objects.equals(changedAt, grownAt) ? null : changedAt;
    }
  }

  public ScalableTarget with(Bounds others) {
    return new ScalableTarget(identity, others, tags, policies, last);
  }

  public ScalableTarget withTags(List<Tag> others) {
    return new ScalableTarget(identity, bounds, others, policies, last);
  }

  public Optional<ScalingPolicy> policy(String name) {
    return policies.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Replaces the policy of this name; null deletes it. */
  public ScalableTarget withPolicy(String name, @Nullable ScalingPolicy policy) {
    Stream<ScalingPolicy> others = policies.stream().filter(each -> !each.name().equals(name));
    return new ScalableTarget(
        identity, bounds, tags, Stream.concat(others, Stream.ofNullable(policy)).toList(), last);
  }

  /** Returns it after a change of the count. The step up to the minimum starts no cooldown. */
  public ScalableTarget scaled(int from, int to, Moment now) {
    if (from < to && to <= bounds.min) {
      return this;
    }
    LastChanges next =
        from < to
            ? new LastChanges(now, now, to - from)
            : new LastChanges(last.grownAt, now, last.grownBy);
    return new ScalableTarget(identity, bounds, tags, policies, next);
  }
}
