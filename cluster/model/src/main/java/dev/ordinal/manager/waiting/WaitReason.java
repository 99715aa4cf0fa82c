package dev.ordinal.manager.waiting;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Why a service, job, daemon or wish does not get its tasks. {@link WaitWords} describes it. The
 * names of the variants and of their fields are stored, so they must not change.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface WaitReason {
  /** Whether both differ at most in numbers that change while other tasks come and go. */
  default boolean isLike(WaitReason other) {
    return equals(other);
  }

  /**
   * No instance takes the next task.
   *
   * @param rejections one for each obstacle, in the order of the checks
   * @param closest null if no instance has an obstacle
   * @param reserved the number of instances with capacity that is reserved for other tasks
   * @param declined the number of instances that fit, but that the scheduler did not choose
   * @param placeable how many of the {@code wanted} tasks have capacity
   * @param wanted how many tasks must start together
   */
  record NoPlace(
      List<Rejection> rejections,
      @Nullable Closest closest,
      int reserved,
      int declined,
      int placeable,
      int wanted)
      implements WaitReason {
    public NoPlace {
      rejections = List.copyOf(rejections);
    }

    /** The instance that passes the most checks, and the first check that it fails. */
    public record Closest(String instance, Obstacle obstacle) {}

    /** Examines every candidate. The size of the result does not depend on their number. */
    public static NoPlace of(Iterable<Instance> candidates, Need need, Rules rules) {
      Map<Obstacle, List<Instance>> rejecting = new EnumMap<>(Obstacle.class);
      Closest closest = null;
      int declined = 0;
      for (Instance instance : candidates) {
        Obstacle first = Planner.obstacle(instance, need, rules);
        if (first == null) {
          declined++;
          continue;
        }
        if (closest == null || first.compareTo(closest.obstacle()) > 0) {
          closest = new Closest(instance.id(), first);
        }
        rejecting
            .computeIfAbsent(Rejection.decisive(first, instance, rules), _ -> new ArrayList<>())
            .add(instance);
      }
      List<Rejection> rejections = new ArrayList<>();
      rejecting.forEach(
          (obstacle, those) -> rejections.add(Rejection.of(obstacle, those, need, rules)));
      return new NoPlace(rejections, closest, 0, declined, 0, 1);
    }

    /** Says why a gang has no place on these instances. */
    public static NoPlace of(List<Instance> instances, Gang gang) {
      Gang.Shortfall best = gang.shortfall(instances);
      return of(best.instances(), gang.need(), best.rules())
          .forGang(best.placeable(), gang.count());
    }

    public NoPlace withReserved(int instances) {
      return new NoPlace(rejections, closest, instances, declined, placeable, wanted);
    }

    public NoPlace forGang(int withRoom, int tasks) {
      return new NoPlace(rejections, closest, reserved, declined, withRoom, tasks);
    }

    @Override
    public boolean isLike(WaitReason other) {
      return other instanceof NoPlace that && withoutCounts().equals(that.withoutCounts());
    }

    private NoPlace withoutCounts() {
      List<Rejection> kinds = rejections.stream().map(Rejection::withoutCounts).toList();
      return new NoPlace(
          kinds, null, Integer.signum(reserved), Integer.signum(declined), 0, wanted);
    }
  }

  /** The tasks would have no place even if nothing else ran, so waiting does not help. */
  record NeverFits(NoPlace whenEmpty) implements WaitReason {}

  /**
   * Other work comes first.
   *
   * @param job the name of a job, or the owner of other work, which has a colon
   */
  record Behind(String job) implements WaitReason {
    public static Behind owner(String owner) {
      return new Behind(Reservation.groupOf(owner).replaceFirst("^job:", ""));
    }
  }

  /** This many tasks must stop first. */
  record Stopping(int tasks) implements WaitReason {
    @Override
    public boolean isLike(WaitReason other) {
      return other instanceof Stopping;
    }
  }

  /** The tasks would take their share above its ceiling of this resource. */
  record AtCeiling(String share, Resources.Kind resource, long ceiling) implements WaitReason {}

  /** An operator has paused the scheduler. */
  record Paused(String scheduler) implements WaitReason {}

  /** The tasks keep ending, so the scheduler pauses between starts. */
  record Failing() implements WaitReason {}

  /** The percentages of a deployment allow no start and no stop. */
  record DeploymentLimits() implements WaitReason {}

  /** The tasks that should stop are protected. */
  record Protected() implements WaitReason {}

  /** A task cannot become a target, because its instance lacks the attribute with its address. */
  record NoAddress(String attribute) implements WaitReason {}

  /** The request cannot be carried out as it is, such as with an unknown task definition. */
  record Invalid(String problem) implements WaitReason {}
}
