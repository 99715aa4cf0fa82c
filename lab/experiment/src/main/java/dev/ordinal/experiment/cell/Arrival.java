package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.PendingTask;

/**
 * A task of a trace, with its times.
 *
 * @param kind the name of its {@link Kind}
 * @param second the arrival time, from 0 on
 * @param lifeSeconds the time from placement to end
 */
public record Arrival(PendingTask task, String kind, long second, long lifeSeconds) {
  /** Returns the same arrival as another kind of job. */
  public Arrival as(String other) {
    return new Arrival(task, other, second, lifeSeconds);
  }
}
