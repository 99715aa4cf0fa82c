package dev.ordinal.kit;

import dev.ordinal.common.Internal;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.SchedulerFigures;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * Calls a {@link Policy} after every change, and commits its wishes. After a conflict with another
 * scheduler, it calls the policy again. Any number of schedulers and copies can share a cluster.
 */
public final class Scheduler implements AutoCloseable {
  private final ClusterStore store;
  private final Identity self;
  private final PolicyReconciler wishes;
  private final ReconcileLoop loop;

  /**
   * Begins on {@code store}, and closes it in the end. A test watches its passes by {@code around}.
   */
  @Internal
  public Scheduler(
      ClusterStore store, Identity self, Policy policy, UnaryOperator<Reconciler> around) {
    this.store = store;
    this.self = self;
    this.wishes = new PolicyReconciler(store, self, policy);
    this.loop = new ReconcileLoop(store, self.name(), self.cluster(), around.apply(wishes));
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
      return Templates.group(name);
    }

    /** The ID of the {@code index}th task, from 0, of the wish with this name. */
    public String taskId(String wish, int index) {
      return TaskTemplate.id(
          String.format(Locale.ROOT, "%s/%s/%s/%d", group(), cluster, wish, index), 0);
    }

    /**
     * The same in a later attempt of a {@link Submission}, which returns to its queue if it is
     * preempted or loses its machine. The first attempt has the number 0.
     */
    public String taskId(String wish, int index, int attempt) {
      return attempt == 0 ? taskId(wish, index) : TaskTemplate.id(taskId(wish, index), attempt);
    }
  }

  /**
   * Starts the scheduler.
   *
   * @param addresses replicas of the store, host:port
   * @throws RuntimeException if the store does not answer
   */
  public static Scheduler start(List<String> addresses, Identity self, Policy policy) {
    return new Scheduler(
        ClusterStore.connectScheduler(addresses, self.name()),
        self,
        policy,
        UnaryOperator.identity());
  }

  /** The statistics of this scheduler, as {@code ./ordinal cluster schedulers} shows them. */
  public SchedulerFigures figures() {
    return store.figures(self.name(), self.cluster());
  }

  /** Why wishes had to wait in the last pass, by name. */
  public SortedMap<String, String> waiting() {
    return wishes.waiting();
  }

  /** Stops scheduling. Its tasks keep running. */
  @Override
  public void close() {
    loop.close();
    store.close();
  }
}
