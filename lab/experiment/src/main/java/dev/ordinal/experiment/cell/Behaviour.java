package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.DemoPolicy;

/**
 * How all schedulers of a run behave.
 *
 * @param shape the form of their transactions, each with the open tasks of one job
 * @param offers whether schedulers get offers instead of sharing the state
 * @param holdAfter the number of attempts after which a scheduler reserves capacity for a job
 *     before it thinks
 */
public record Behaviour(DemoPolicy policy, PlanShape shape, boolean offers, int holdAfter) {
  /** A value for {@code holdAfter} that no job reaches. */
  public static final int NEVER = Integer.MAX_VALUE;

  /** Schedulers that never reserve capacity. */
  public Behaviour(DemoPolicy policy, PlanShape shape, boolean offers) {
    this(policy, shape, offers, NEVER);
  }
}
