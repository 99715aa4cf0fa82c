package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.time.Duration;
import java.util.List;

/**
 * A scheduler whose work consists of independent items, such as services. A {@link ReconcileLoop}
 * calls it, from one thread, for the items that a change affects.
 *
 * <p>After a step, an item rests four times as long as the step took, up to a second, unless it
 * returned {@link Revisit#NEXT}. Thousands of changes therefore cause only a few steps.
 *
 * <p>As a safety net, the loop also visits all items, at most every 30 seconds and with 0.2 % of a
 * core. A change that {@link #affected} misses is handled late, but it is handled.
 */
public interface Reconciler {
  /** All items. They are reconciled at the start, and now and then as a safety net. */
  List<Name> all(Catalog seen);

  /**
   * The items that a transaction affects, including deleted ones.
   *
   * @param seen includes the transaction, and may be later
   */
  List<Name> affected(Catalog seen, Touched change);

  /**
   * Takes the next step for an item, which may no longer exist.
   *
   * @param shares what this copy of the scheduler should start
   */
  Revisit reconcile(Catalog seen, Name item, Shares shares);

  /** The longest time, at least a second, after which an item that waits is revisited. */
  default Duration pauseMax() {
    return Duration.ofSeconds(10);
  }

  /** When to reconcile an item again, besides after a change that affects it. */
  enum Revisit {
    /** It is as requested. */
    NEVER,
    /** When an instance of its cluster joins, leaves or changes. */
    WITH_INSTANCES,
    /**
     * Also when capacity becomes free in its cluster, and at the latest after {@link #pauseMax}.
     */
    SOON,
    /** After the next change of anything: work is left, or a commit was refused. */
    NEXT
  }
}
