package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.ordinal.engine.queue.QueueSettings;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Entitlement;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * This row has the {@link QueueSettings} of a cluster, and settings for its jobs only.
 *
 * @param backfill whether jobs may start while one before them does not fit
 * @param preemption whether tasks of less important jobs are stopped for a job that does not fit
 * @param schedulers the custom scheduler of new jobs that name none, by share
 * @param takeoverSeconds after which the waiting jobs of an absent scheduler pass to the shipped
 *     one; 0: never
 */
@RecordBuilder
public record Queue(
    boolean backfill,
    long patienceSeconds,
    boolean preemption,
    SortedMap<String, Integer> weights,
    int halfLifeDays,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> schedulers,
    long takeoverSeconds)
    implements QueueBuilder.With {
  /** The place of queues in the store, by cluster. */
  public static final Shelf<Queue> SHELF = new Shelf<>(QueueSettings.SHELF.name(), Queue.class);

  /** The default settings. */
  public static final Queue USUAL =
      new Queue(true, QueueSettings.DEFAULT.patienceSeconds(), false, Collections.emptySortedMap());

  public Queue {
    weights = new QueueSettings(patienceSeconds, weights, halfLifeDays).weights();
    schedulers =
        schedulers == null
            ? ImmutableSortedMap.of()
            : ImmutableSortedMap.copyOf(
                Maps.filterValues(schedulers, name -> !name.equals(Job.SCHEDULER)));
    schedulers.keySet().forEach(Entitlement::checkedName);
    schedulers.values().forEach(SchedulerName::checked);
  }

  /** Creates the settings of a queue in which only present use counts. */
  public Queue(
      boolean backfill,
      long patienceSeconds,
      boolean preemption,
      SortedMap<String, Integer> weights) {
    this(backfill, patienceSeconds, preemption, weights, 0, ImmutableSortedMap.of(), 0);
  }

  public static Queue of(Catalog seen, String cluster) {
    return seen.on(SHELF, cluster).orElse(USUAL);
  }

  /** Returns the custom scheduler of a new job, or null. */
  public @Nullable String customSchedulerOf(JobRequest request) {
    String named = request.optionsOrNone().scheduler();
    if (named == null) {
      return schedulers.get(request.share());
    }
    return named.equals(Job.SCHEDULER) ? null : named;
  }

  public QueueSpec spec() {
    return new QueueSpec(Job.SCHEDULER, Job.GROUP, backfill, preemption);
  }
}
