package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import java.util.List;

/**
 * The decisions of a scheduler. It is called after every change, so it must depend on its input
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
}
