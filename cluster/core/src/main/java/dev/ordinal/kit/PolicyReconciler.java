package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the wishes of a {@link Policy}. Wishes whose tasks exist are not planned again. */
final class PolicyReconciler implements Reconciler {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  private final ClusterStore store;
  private final Scheduler.Identity self;
  private final Policy policy;
  private final TaskLauncher launcher;
  private final Name group;
  private volatile SortedMap<String, String> waiting = Collections.emptySortedMap();

  /** The wishes of the last pass whose tasks all exist. */
  private Set<Tasks> fulfilled = Set.of();

  /** The tasks that a wish asks for. */
  private record Tasks(String wish, int count) {}

  PolicyReconciler(ClusterStore store, Scheduler.Identity self, Policy policy) {
    this.store = store;
    this.self = self;
    this.policy = policy;
    this.launcher = new TaskLauncher(store, self.realm());
    this.group = new Name(self.cluster(), self.group());
  }

  /** Why wishes had to wait in the last pass, by name. */
  SortedMap<String, String> waiting() {
    return waiting;
  }

  @Override
  public List<Name> all(Catalog seen) {
    fulfilled = Set.of();
    return List.of(group);
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    if (change.groups().contains(group)
        && change.tasks().stream().anyMatch(task -> !seen.hasTask(task.cluster(), task.name()))) {
      return all(seen);
    }
    return policy.isAffectedBy(change) ? List.of(group) : List.of();
  }

  /** A policy may wait for a time, so it is asked once a second. */
  @Override
  public Duration pauseMax() {
    return Duration.ofSeconds(1);
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    List<Task> unwanted = new ArrayList<>();
    List<Wish.Run> batch = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    Set<Tasks> done = new HashSet<>();
    boolean hasActed = false;
    for (Wish wish : policy.wishes(seen)) {
      switch (wish) {
        case Wish.Stop(Task task) -> unwanted.add(task);
        case Wish.Run run when isFulfilled(seen, run) ->
            done.add(new Tasks(run.name(), run.count()));
        case Wish.Run run when run.together() -> {
          hasActed |= submit(batch, shares, reasons);
          batch.clear();
          hasActed |= submit(List.of(run), shares, reasons);
        }
        case Wish.Run run -> batch.add(run);
      }
    }
    fulfilled = done;
    hasActed |= submit(batch, shares, reasons);
    hasActed |= stop(unwanted);
    tell(reasons);
    return hasActed ? Revisit.NEXT : Revisit.SOON;
  }

  private boolean isFulfilled(Catalog seen, Wish.Run wish) {
    return fulfilled.contains(new Tasks(wish.name(), wish.count()))
        || IntStream.range(0, wish.count())
            .allMatch(index -> seen.hasTask(self.cluster(), self.taskId(wish.name(), index)));
  }

  /**
   * Commits the wishes in one transaction. What is refused is planned again in the next pass.
   *
   * @param wishes one that starts all of its tasks or none, or others
   * @return whether there was anything to commit
   */
  private boolean submit(List<Wish.Run> wishes, Shares shares, SortedMap<String, String> reasons) {
    if (wishes.isEmpty()) {
      return false;
    }
    Catalog seen = store.latest();
    Plan plan = new Plan(seen, self, launcher.plan(seen, self.cluster()), shares);
    wishes.forEach(plan::place);
    reasons.putAll(plan.waiting());
    boolean together = wishes.getFirst().together();
    if (plan.launches().isEmpty() || (together && !plan.waiting().isEmpty())) {
      return false;
    }
    boolean _ = store.launch(seen, plan.launches(), together);
    return true;
  }

  /** Returns whether there was anything to stop. */
  private boolean stop(List<Task> unwanted) {
    List<Task> running =
        unwanted.stream()
            .filter(task -> !task.progress().isToStop())
            .limit(Wish.Run.COUNT_MAX)
            .toList();
    if (!running.isEmpty()) {
      store.update(draft -> running.forEach(draft::stop));
    }
    return !running.isEmpty();
  }

  private void tell(SortedMap<String, String> reasons) {
    reasons.forEach((wish, reason) -> {
      if (!reason.equals(waiting.get(wish))) {
        LOG.atInfo().addKeyValue("wish", wish).addKeyValue("reason", reason).log("no place");
      }
    });
    waiting = Collections.unmodifiableSortedMap(reasons);
  }
}
