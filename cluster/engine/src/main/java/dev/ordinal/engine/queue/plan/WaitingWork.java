package dev.ordinal.engine.queue.plan;

import com.google.common.primitives.Ints;
import dev.ordinal.manager.model.Entitlement;

/**
 * Waiting work is a number of equal tasks that want capacity: those of a job, a request, a wish or
 * a service.
 *
 * @param owner names the work in its cluster, and owns its reservations
 * @param tasks how many wait
 */
public record WaitingWork(String owner, Shape shape, int tasks, Arrival arrival) {
  public Entitlement entitlement() {
    return shape.entitlement();
  }

  public String share() {
    return shape.share();
  }

  WaitingWork withTasks(long count) {
    return new WaitingWork(owner, shape, Ints.saturatedCast(count), arrival);
  }

  /** Returns whether this work's scheduler orders it against all work of the named one. */
  boolean isOrderedBy(String scheduler) {
    return isQueued() && entitlement().runsToEnd() && entitlement().scheduler().equals(scheduler);
  }

  /** Services are started one by one. Those with equal terms need no order among each other. */
  boolean isPeerOf(WaitingWork other) {
    return isQueued() && entitlement().equals(other.entitlement());
  }

  private boolean isQueued() {
    return !arrival.equals(Arrival.NEW_REQUEST);
  }
}
