package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The decisions of a scheduler. The kit calls it after each change, so it must depend only on its
 * input.
 */
@FunctionalInterface
public interface Policy {
  /**
   * Returns all tasks to start or stop now, the most urgent first. Wishes that are already
   * fulfilled may be repeated.
   *
   * @param seen all clusters at one order ID, and the records of other clients
   */
  List<Wish> wishes(Catalog seen);

  /**
   * This form also gets the queue. By default it leaves the waiting tasks where they are.
   *
   * @param waiting the {@linkplain TaskQueue#waiting queue} of this scheduler in {@code seen}
   */
  default List<Wish> wishes(Catalog seen, List<WaitingTask> waiting) {
    return wishes(seen);
  }

  /** The kit calls this form, so a policy that wraps another should pass it on. */
  default List<Wish> wishes(Input input) {
    return wishes(input.seen(), input.waiting());
  }

  /**
   * The complete input of a policy.
   *
   * @param cluster the name of the scheduler's cluster
   * @param now by the scheduler's clock, which is virtual in a test or a replay
   */
  record Input(Catalog seen, String cluster, List<WaitingTask> waiting, Instant now) {
    public Input {
      waiting = List.copyOf(waiting);
    }
  }

  /** A policy that needs its whole {@link Input}. Its other forms of {@code wishes} throw. */
  static Policy of(Function<Input, List<? extends Wish>> decide) {
    return new Policy() {
      @Override
      public List<Wish> wishes(Catalog seen) {
        throw new UnsupportedOperationException(
            "this policy needs its cluster and the time; call wishes(Policy.Input)");
      }

      @Override
      public List<Wish> wishes(Input input) {
        return List.copyOf(decide.apply(input));
      }
    };
  }

  /** A policy that gets the tasks of its scheduler's {@link TaskQueue}. */
  static Policy ofWaiting(BiFunction<Catalog, List<WaitingTask>, List<? extends Wish>> decide) {
    return new Policy() {
      @Override
      public List<Wish> wishes(Catalog seen) {
        return wishes(seen, List.of());
      }

      @Override
      public List<Wish> wishes(Catalog seen, List<WaitingTask> waiting) {
        return List.copyOf(decide.apply(seen, waiting));
      }
    };
  }

  /**
   * Whether a transaction can change the wishes. A policy that is slow in a large cluster can
   * return false to skip the call. It is still called when capacity becomes free, when an instance
   * or its queue changes, and periodically.
   */
  default boolean isAffectedBy(Touched change) {
    return true;
  }
}
