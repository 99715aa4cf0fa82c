package dev.ordinal.manager.history;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.workload.JobWorkloads;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records that the archive was full, so that commands can say why ended work is missing. */
public final class EarlyDeletion {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyDeletion.class);
  private static final Shelf<Long> SHELF = new Shelf<>("archive-full", Long.class);
  private static final String NAME = "last";

  /** The time between two records, and between two lines in the log. */
  private static final Duration PAUSE = Duration.ofHours(1);

  private EarlyDeletion() {}

  /** Returns a warning for as long as a deleted job would have been kept. */
  public static Optional<String> warning(Catalog seen) {
    return isWithin(seen, JobWorkloads.KEPT.plus(PAUSE))
        ? Optional.of(
            "The archive was full within the last day, so some ended tasks and jobs are missing."
                + " 'ordinal cluster history --mib N' raises its bound.")
        : Optional.empty();
  }

  static void record(Clusters store, long bytesMax) {
    if (isWithin(store.latest(), PAUSE)) {
      return;
    }
    LOG.atWarn()
        .addKeyValue("limitBytes", bytesMax)
        .log("the archive is full, and forgets ended work early; see 'ordinal cluster history'");
    try {
      boolean _ =
          store.change(draft -> {
            draft.put(SHELF, NAME, draft.documents().now().millis());
            return true;
          });
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
    }
  }

  private static boolean isWithin(Catalog seen, Duration time) {
    return seen.on(SHELF, NAME)
        .filter(millis -> seen.documents().now().millis() - millis < time.toMillis())
        .isPresent();
  }
}
