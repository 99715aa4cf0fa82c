package dev.ordinal.testkit.sweep;

import dev.ordinal.manager.catalog.Catalog;

/** One kind of work in a seeded run: what its users ask for, and what they must get in the end. */
interface Work {

  /** The name of the rule that {@link #assertDone} checks. */
  String rule();

  /** Starts one copy of its scheduler, if it needs one. */
  default void startScheduler() {}

  /** Makes one random request. */
  void step();

  /** Must pass some time after the last fault. */
  void assertDone(Catalog seen);
}
