package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** A job with those of its tasks that are not placed yet. */
final class Job {
  private final Tally tally;
  private final DecisionTime thinking;
  private final ToLongFunction<SplittableRandom> life;
  private final long submittedMicros;
  private final int tasks;
  private final Set<PendingTask> open;
  private int attempts;

  /** Creates a job that arrives now and is counted in {@code tally}. */
  Job(
      Tally tally,
      DecisionTime thinking,
      ToLongFunction<SplittableRandom> life,
      long nowMicros,
      List<PendingTask> tasks) {
    this.tally = tally;
    this.thinking = thinking;
    this.life = life;
    this.submittedMicros = nowMicros;
    this.tasks = tasks.size();
    this.open = new LinkedHashSet<>(tasks);
    tally.submitted(tasks.size());
  }

  Tally tally() {
    return tally;
  }

  /** How long the next task runs once it is placed. */
  long lifeMicros(SplittableRandom draws) {
    return life.applyAsLong(draws);
  }

  /** The decision time for the open tasks. */
  long thinkingMicros() {
    return thinking.micros(open.size());
  }

  long submittedMicros() {
    return submittedMicros;
  }

  List<PendingTask> open() {
    return List.copyOf(open);
  }

  int attempts() {
    return attempts;
  }

  /** So far. */
  Effort effort() {
    return new Effort(tasks, attempts);
  }

  void attempted(List<Placement> placements) {
    attempts++;
    placements.forEach(placement -> open.remove(placement.task()));
  }
}
