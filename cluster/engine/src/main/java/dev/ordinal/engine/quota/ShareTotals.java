package dev.ordinal.engine.quota;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds up what the tasks of each share use, and lists the preempted tasks. */
public final class ShareTotals {
  private final SortedMap<String, Total> byShare = new TreeMap<>();
  private final List<Task> victims = new ArrayList<>();

  /** Adds up the tasks of one share that have not stopped. */
  public record Total(Resources used, int tasks) {
    public static final Total NONE = new Total(Resources.NONE, 0);

    private Total plus(Total other) {
      return new Total(used.plus(other.used), tasks + other.tasks);
    }
  }

  private ShareTotals() {}

  /**
   * Reads only the instances that have changed since an earlier call. A catalog without indexes,
   * such as one of the past, is scanned.
   *
   * @param stoppedVictims how many of the last stopped victims it must find
   */
  public static ShareTotals of(Catalog seen, String cluster, int stoppedVictims) {
    if (!TaskIndex.exists(seen)) {
      return of(seen, seen.tasks(cluster));
    }
    ShareTotals all = new ShareTotals();
    for (InstanceState state : seen.instanceStates(cluster)) {
      ShareTotals part =
          seen.documents()
              .derived(
                  state,
                  ShareTotals.class,
                  () -> of(seen, seen.tasksOn(cluster, state.id()).stream()));
      part.byShare.forEach((share, total) -> all.byShare.merge(share, total, Total::plus));
      all.victims.addAll(part.victims);
    }
    TaskIndex.lastPreempted(seen, cluster, stoppedVictims)
        .filter(Preemptor::hasDisplaced)
        .forEach(all.victims::add);
    return all;
  }

  private static ShareTotals of(Catalog seen, Stream<Versioned<Task>> tasks) {
    ShareTotals totals = new ShareTotals();
    tasks.forEach(task -> totals.add(seen, task.value()));
    return totals;
  }

  private void add(Catalog seen, Task task) {
    if (!task.progress().isStopped()) {
      // Only GPUs need further rows, which a catalog of the past gets from the store.
      Resources used =
          task.gpuIds().isEmpty() ? Charges.size(seen, task) : Charges.of(seen, task).amount();
      byShare.merge(task.entitlement().share(), new Total(used, 1), Total::plus);
    }
    if (Preemptor.hasDisplaced(task)) {
      victims.add(task);
    }
  }

  /** Returns the totals of the shares that have a task. */
  public SortedMap<String, Total> byShare() {
    return Collections.unmodifiableSortedMap(byShare);
  }

  /** Returns the preempted tasks, in no order. */
  public List<Task> victims() {
    return List.copyOf(victims);
  }
}
