package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import java.util.List;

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
   * Whether a transaction can change the wishes. A policy that is slow in a large cluster can say
   * no, and is then not called for it. It is still called when room becomes free, when an instance
   * changes, and by a timer.
   */
  default boolean isAffectedBy(Touched change) {
    return true;
  }
}
