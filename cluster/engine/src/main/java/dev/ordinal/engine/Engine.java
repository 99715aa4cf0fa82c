package dev.ordinal.engine;

import dev.ordinal.engine.planning.ItemPlanner;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.placement.Needs;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * Starts the tasks of all requests and schedulers. A scheduler says what should run, as {@link
 * WorkItem}s. The engine chooses instances, commits many items in each transaction, and plans again
 * what the store refuses.
 *
 * @param clock gives tasks their time of creation
 * @param chance draws among equally good instances
 */
public record Engine(ClusterStore store, Realm realm, InstantSource clock, RandomGenerator chance) {
  /** Uses the clock of the machine or simulation that {@code store} runs on. */
  public Engine(ClusterStore store, Realm realm) {
    this(store, realm, store.host().clock(), new Random(store.host().random().nextLong()));
  }

  /** Begins a round with the default settings. It takes constant time. */
  public Round round(String cluster) {
    return round(cluster, EngineSettings.DEFAULT, RoundListener.NONE);
  }

  public Round round(String cluster, EngineSettings settings, RoundListener listener) {
    ArnFormat arns = store.latest().arnFormat(realm);
    return new Round(
        store, new ItemPlanner(cluster, settings, arns, clock, chance), chance, listener);
  }

  /**
   * Builds a launch for {@link ClusterStore#launch}, without planning. Tools use it to prepare a
   * cluster.
   *
   * @param instances the best first; the store takes the first that has capacity
   */
  public Launch launch(TaskTemplate tasks, String id, List<String> instances) {
    Catalog seen = store.latest();
    var occasion =
        new TaskTemplate.Occasion(seen, seen.arnFormat(realm), new Moment(clock.millis()));
    return tasks.launch(id, instances, Needs.of(tasks.definition()), occasion);
  }

  /** Creates the dispatcher of a scheduler's queue. */
  public Dispatcher dispatcher(String cluster, String scheduler) {
    return new Dispatcher(store, clock, chance, cluster, scheduler);
  }

  /** Creates the preemption of one cluster. A scheduler keeps it between its passes. */
  public Preemption preemption(String cluster) {
    return new Preemption(store, clock, cluster);
  }
}
