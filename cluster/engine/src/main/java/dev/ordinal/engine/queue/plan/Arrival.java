package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.model.Moment;

/**
 * An arrival orders the work of one share and rank.
 *
 * @param since when the work began to wait
 * @param sequence orders work that arrived at the same time
 * @param priorityInShare the higher one passes older work, but only of its own share
 */
public record Arrival(Moment since, long sequence, int priorityInShare) {
  /** A new request is in no queue, and is younger than all waiting work. */
  public static final Arrival NEW_REQUEST = at(new Moment(Long.MAX_VALUE));

  public static Arrival at(Moment since) {
    return new Arrival(since, 0, 0);
  }
}
