package dev.ordinal.engine.queue;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.usage.UsageLedger;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * These settings of {@code batch queue} hold for all waiting work of a cluster.
 *
 * @param patienceSeconds the age at which work that does not fit may reserve
 * @param weights how much of the cluster each share gets, compared with others; 1 if missing
 * @param halfLifeDays after which the past use of a share counts half; 0: only present use counts
 */
public record QueueSettings(
    long patienceSeconds, SortedMap<String, Integer> weights, int halfLifeDays) {
  /** Holds a row for each cluster, in which the scheduler of jobs has further fields. */
  public static final Shelf<QueueSettings> SHELF = new Shelf<>("queues", QueueSettings.class);

  public static final QueueSettings DEFAULT =
      new QueueSettings(60, Collections.emptySortedMap(), 0);

  public QueueSettings {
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

  static QueueSettings of(Catalog seen, String cluster) {
    return seen.on(SHELF, cluster).orElse(DEFAULT);
  }

  int weight(String share) {
    return weights.getOrDefault(share, 1);
  }
}
