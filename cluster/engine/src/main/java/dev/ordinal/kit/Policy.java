package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The decisions of a scheduler. It is called again after changes, so it must depend on its input
 * only.
 */
@FunctionalInterface
public interface Policy {
  /**
   * Returns everything wanted now, the most urgent first. Wishes that are already fulfilled may be
   * repeated.
   *
   * @param seen all clusters at one order ID, and the records of other clients
   */
  List<Wish> wishes(Catalog seen);

  /**
   * The kit calls this form. By default it leaves the waiting tasks where they are.
   *
   * @param waiting the {@linkplain TaskQueue#waiting queue} of this scheduler in {@code seen}
   */
  default List<Wish> wishes(Catalog seen, List<WaitingTask> waiting) {
    return wishes(seen);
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
   * Whether a transaction can change the wishes. A policy that is slow in a large cluster can say
   * no, and is then not called for it. It is still called when room becomes free, when an instance
   * or its queue changes, and by a timer.
   */
  default boolean isAffectedBy(Touched change) {
    return true;
  }
}
