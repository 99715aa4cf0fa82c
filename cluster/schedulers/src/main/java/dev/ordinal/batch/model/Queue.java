package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.usage.UsageLedger;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a cluster's queue.
 *
 * @param backfill whether jobs may start while one before them does not fit
 * @param patienceSeconds the age at which instances are reserved for a job that does not fit
 * @param preemption whether tasks of less important jobs are stopped for a job that does not fit
 * @param weights how much of the cluster each share gets, compared with others; 1 if missing
 * @param halfLifeDays after which the past use of a share counts half; 0: only present use counts
 */
public record Queue(
    boolean backfill,
    long patienceSeconds,
    boolean preemption,
    SortedMap<String, Integer> weights,
    int halfLifeDays) {
  /** The place of queues in the store, by cluster. */
  public static final Shelf<Queue> SHELF = new Shelf<>("queues", Queue.class);

  /** The default settings. */
  public static final Queue USUAL = new Queue(true, 60, false, Collections.emptySortedMap());

  public Queue {
    weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    if (halfLifeDays < 0 || halfLifeDays > UsageLedger.DAYS_MAX) {
      throw new IllegalArgumentException(
          "the half-life must be 0 to %d days, not %d"
              .formatted(UsageLedger.DAYS_MAX, halfLifeDays));
    }
    if (patienceSeconds < 0) {
      throw new IllegalArgumentException("patience must be 0 s or more, not " + patienceSeconds);
    }
    weights.forEach((share, weight) -> {
      if (weight < 1) {
        throw new IllegalArgumentException(
            "the weight of share %s must be 1 or more, not %d".formatted(share, weight));
      }
    });
  }

  /** Creates the settings of a queue in which only present use counts. */
  public Queue(
      boolean backfill,
      long patienceSeconds,
      boolean preemption,
      SortedMap<String, Integer> weights) {
    this(backfill, patienceSeconds, preemption, weights, 0);
  }

  public int weight(String share) {
    return weights.getOrDefault(share, 1);
  }
}
