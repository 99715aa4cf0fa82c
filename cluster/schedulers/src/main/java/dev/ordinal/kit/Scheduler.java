package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the wishes of a {@link Policy}, again after every change. If another scheduler was
 * faster, it plans anew. Any number of schedulers and copies can share a cluster.
 */
public final class Scheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  private final ClusterStore store;
  private final Identity self;
  private final Policy policy;
  private final TaskLauncher launcher;
  private final ReconcileLoop loop;
  private volatile SortedMap<String, String> waiting = Collections.emptySortedMap();

  private Scheduler(ClusterStore store, Identity self, Policy policy) {
    this.store = store;
    this.self = self;
    this.policy = policy;
    this.launcher = new TaskLauncher(store, self.realm());
    this.loop = new ReconcileLoop(store, self.name(), self.cluster(), this::reconcile);
  }

  /**
   * The identity of a scheduler.
   *
   * @param name shared by all copies and unique among schedulers: 1 to 64 letters, digits, hyphens
   *     and underscores; its tasks have it as {@code startedBy}
   * @param cluster the name of the cluster
   */
  public record Identity(String name, Realm realm, String cluster) {
    public Identity {
      if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
        throw new IllegalArgumentException(
            "a scheduler's name has 1 to 64 letters, digits, - and _, was '%s'".formatted(name));
      }
    }

    /**
     * The group of its tasks in placement ({@link dev.ordinal.scheduler.chain.Instance#groups}).
     */
    public String group() {
      return "scheduler:" + name;
    }

    /** The ID of the {@code index}th task, from 0, of the wish with this name. */
    public String taskId(String wish, int index) {
      return TaskTemplate.id("%s/%s/%s/%d".formatted(group(), cluster, wish, index), 0);
    }
  }

  /**
   * Begins.
   *
   * @param addresses replicas of the store, host:port
   * @throws RuntimeException if the store does not answer
   */
  public static Scheduler start(List<String> addresses, Identity self, Policy policy) {
    return new Scheduler(ClusterStore.connectScheduler(addresses, self.name()), self, policy);
  }

  /** The figures of this scheduler, as {@code ./ordinal cluster schedulers} shows them. */
  public SchedulerFigures figures() {
    return store.figures(self.name(), self.cluster());
  }

  /** Why wishes had to wait in the last pass, by name. */
  public SortedMap<String, String> waiting() {
    return waiting;
  }

  private void reconcile(Catalog seen, Shares shares) {
    List<Task> unwanted = new ArrayList<>();
    List<Wish.Run> batch = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    for (Wish wish : policy.wishes(seen)) {
      switch (wish) {
        case Wish.Stop(Task task) -> unwanted.add(task);
        case Wish.Run run when run.together() -> {
          submit(batch, shares, reasons);
          batch.clear();
          submit(List.of(run), shares, reasons);
        }
        case Wish.Run run -> batch.add(run);
      }
    }
    submit(batch, shares, reasons);
    stop(unwanted);
    tell(reasons);
  }

  /**
   * Commits the wishes in one transaction. What is refused is planned again in the next pass.
   *
   * @param wishes one that starts all of its tasks or none, or others
   */
  private void submit(List<Wish.Run> wishes, Shares shares, SortedMap<String, String> reasons) {
    if (wishes.isEmpty()) {
      return;
    }
    Catalog seen = store.latest();
    Plan plan = new Plan(seen, self, launcher.plan(seen, self.cluster()), shares);
    wishes.forEach(plan::place);
    reasons.putAll(plan.waiting());
    boolean together = wishes.getFirst().together();
    boolean isInVain = together && !plan.waiting().isEmpty();
    if (!plan.launches().isEmpty() && !isInVain) {
      boolean _ = store.launch(seen, plan.launches(), together);
    }
  }

  private void stop(List<Task> unwanted) {
    List<Task> running =
        unwanted.stream()
            .filter(task -> !task.progress().isToStop())
            .limit(Wish.Run.COUNT_MAX)
            .toList();
    if (!running.isEmpty()) {
      store.update(draft -> running.forEach(draft::stop));
    }
  }

  private void tell(SortedMap<String, String> reasons) {
    reasons.forEach((wish, reason) -> {
      if (!reason.equals(waiting.get(wish))) {
        LOG.atInfo().addKeyValue("wish", wish).addKeyValue("reason", reason).log("no place");
      }
    });
    waiting = Collections.unmodifiableSortedMap(reasons);
  }

  /** Stops scheduling. Its tasks keep running. */
  @Override
  public void close() {
    loop.close();
    store.close();
  }
}
