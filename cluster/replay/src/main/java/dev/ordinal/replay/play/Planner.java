package dev.ordinal.replay.play;

import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.State;
import java.util.List;

/** One running copy of a custom job scheduler. */
public interface Planner extends AutoCloseable {
  /**
   * Answers the parts of one state. The last part has the refusals of the plan before.
   *
   * @throws IllegalArgumentException if the scheduler fails
   */
  Plan answer(List<State> parts);

  @Override
  default void close() {}

  /** Runs a Java policy. */
  static Planner of(JobPolicy policy) {
    SchedulerState state = new SchedulerState();
    return parts -> {
      state.planned(parts.getLast().getRefusalsList());
      parts.forEach(state::apply);
      try {
        return policy.plan(state).answering(state);
      } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
        throw new IllegalArgumentException(CompiledSource.describe(failure), failure);
      }
    };
  }
}
