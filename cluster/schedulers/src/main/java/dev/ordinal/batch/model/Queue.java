package dev.ordinal.batch.model;

import dev.ordinal.engine.queue.QueueSettings;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;

/**
 * This row has the {@link QueueSettings} of a cluster, and two settings for its jobs only.
 *
 * @param backfill whether jobs may start while one before them does not fit
 * @param preemption whether tasks of less important jobs are stopped for a job that does not fit
 */
@RecordBuilder
public record Queue(
    boolean backfill,
    long patienceSeconds,
    boolean preemption,
    SortedMap<String, Integer> weights,
    int halfLifeDays)
    implements QueueBuilder.With {
  /** The place of queues in the store, by cluster. */
  public static final Shelf<Queue> SHELF = new Shelf<>(QueueSettings.SHELF.name(), Queue.class);

  /** The default settings. */
  public static final Queue USUAL =
      new Queue(true, QueueSettings.DEFAULT.patienceSeconds(), false, Collections.emptySortedMap());

  public Queue {
    weights = new QueueSettings(patienceSeconds, weights, halfLifeDays).weights();
  }

  /** Creates the settings of a queue in which only present use counts. */
  public Queue(
      boolean backfill,
      long patienceSeconds,
      boolean preemption,
      SortedMap<String, Integer> weights) {
    this(backfill, patienceSeconds, preemption, weights, 0);
  }

  public static Queue of(Catalog seen, String cluster) {
    return seen.on(SHELF, cluster).orElse(USUAL);
  }

  public QueueSpec spec() {
    return new QueueSpec(Job.SCHEDULER, Job.GROUP, backfill, preemption);
  }
}
