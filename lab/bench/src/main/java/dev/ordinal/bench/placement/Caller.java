package dev.ordinal.bench.placement;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A participant without a cache, which lets the store choose the nodes. */
final class Caller implements Participant {
  private final CompetingScheduler.Run run;
  private final PlacementStore store;
  private final OwnTasks tasks;

  /** The tasks that are neither placed nor skipped, the oldest first. */
  private final Set<Long> waiting = new LinkedHashSet<>();

  Caller(CompetingScheduler.Run run, int index, PlacementStore store) {
    this.run = run;
    this.store = store;
    this.tasks = new OwnTasks(run, index);
  }

  @Override
  public CompletableFuture<?> round() {
    return store.commit(decide()).thenAccept(this::answered);
  }

  @Override
  public synchronized List<Binding> running() {
    return tasks.running();
  }

  @Override
  public synchronized boolean isFull() {
    return tasks.isFull();
  }

  private synchronized Decision decide() {
    run.tally().decided(tasks.allocation());
    List<Binding> ends = tasks.takeEnds(waiting.size());
    long now = run.tally().now();
    while (waiting.size() < run.batch()) {
      waiting.add(tasks.arrive(now));
    }
    List<Decision.Choice> choices = new ArrayList<>(waiting.size());
    waiting.forEach(task -> choices.add(new Decision.Choice(task, List.of(), 0, run.rows().get())));
    return new Decision(0, ends, choices);
  }

  private synchronized void answered(PlacementStore.Answer answer) {
    tasks.placed(answer.placed());
    answer.placed().forEach(binding -> waiting.remove(binding.task()));
    run.tally().refused(waiting.size());
    waiting.removeIf(tasks::skips);
  }
}
