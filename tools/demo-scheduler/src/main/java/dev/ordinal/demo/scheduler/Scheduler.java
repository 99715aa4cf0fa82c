package dev.ordinal.demo.scheduler;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An optimistic scheduler. It plans as if it were alone. The store refuses a task whose capacity
 * another scheduler has taken first, and that task joins the next batch. For one thread at a time.
 *
 * @param <T> a task
 * @param <N> a node that a task could get
 */
public final class Scheduler<T, N> {
  private final int batch;

  /** The tasks that are neither placed nor given up, the oldest first. */
  private final Set<T> waiting = new LinkedHashSet<>();

  /** What one batch is planned on: the new tasks, and a private copy of the free capacity. */
  public interface Plan<T, N> {
    /** Null if no further task arrives for this batch. */
    @Nullable T nextTask();

    /** Nodes on which the task fits, the best first. */
    List<N> candidates(T task);

    /** Subtracts the task from the copy, so that the rest of the batch plans around it. */
    void take(T task, N node);

    /** Whether a task without candidates leaves. Otherwise it waits for the next batch. */
    boolean givesUp(T task);
  }

  /** The store places the task on the first of the candidates that still has the capacity. */
  public record Choice<T, N>(T task, List<N> candidates) {}

  /** {@code batch}: the most tasks that it plans at a time. */
  public Scheduler(int batch) {
    this.batch = batch;
  }

  /** Plans the waiting tasks again, and fills the batch with new ones. */
  public List<Choice<T, N>> decide(Plan<T, N> plan) {
    List<Choice<T, N>> choices = new ArrayList<>();
    List.copyOf(waiting).forEach(task -> choose(task, plan, choices));
    while (waiting.size() < batch) {
      T task = plan.nextTask();
      if (task == null) {
        break;
      }
      waiting.add(task);
      choose(task, plan, choices);
    }
    return choices;
  }

  private void choose(T task, Plan<T, N> plan, List<Choice<T, N>> choices) {
    List<N> candidates = plan.candidates(task);
    if (!candidates.isEmpty()) {
      plan.take(task, candidates.getFirst());
      choices.add(new Choice<>(task, candidates));
    } else if (plan.givesUp(task)) {
      waiting.remove(task);
    }
  }

  /** The store has accepted the task. */
  public void placed(T task) {
    waiting.remove(task);
  }

  /** The number of tasks that are neither placed nor given up. */
  public int waiting() {
    return waiting.size();
  }
}
