package dev.ordinal.manager.history;

import dev.ordinal.manager.catalog.ArchiveTrimmer;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trims a full archive and records that, so that commands can say why ended work is missing. */
public final class EarlyDeletion {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyDeletion.class);
  private static final Shelf<Long> SHELF = new Shelf<>("archive-full", Long.class);

  /** The rows with the last time at which details, or outcomes too, were deleted early. */
  private static final String DETAILS = "details";

  private static final String OUTCOMES = "last";

  /** The time between two records, and between two lines in the log. */
  private static final Duration PAUSE = Duration.ofHours(1);

  private EarlyDeletion() {}

  /** Returns a warning for as long as a deleted record would have been kept. */
  public static Optional<String> warning(Catalog seen) {
    String text =
        "The archive was full, so %s are missing. 'ordinal cluster history --mib N' raises its"
            + " bound.";
    return hasLostOutcomes(seen)
        ? Optional.of(text.formatted("some ended tasks and jobs"))
        : Optional.of(text.formatted("some ended tasks and details of jobs"))
            .filter(_ -> isRecent(seen, DETAILS));
  }

  /** Returns whether a job may be missing that has not expired yet. */
  public static boolean hasLostOutcomes(Catalog seen) {
    return isRecent(seen, OUTCOMES);
  }

  private static boolean isRecent(Catalog seen, String row) {
    return isWithin(seen, row, OutcomeRetention.of(seen).time().plus(PAUSE));
  }

  /** Brings the archive down to this size. Outcomes go only when no details are left. */
  static void shrink(Clusters store, long bytesMax) {
    ArchiveTrimmer trimmer = new ArchiveTrimmer(store);
    trimmer.shrink(Bundle.Kind.DETAILS, bytesMax, () -> record(store, DETAILS, bytesMax));
    trimmer.shrink(Bundle.Kind.OUTCOMES, bytesMax, () -> record(store, OUTCOMES, bytesMax));
  }

  private static void record(Clusters store, String row, long bytesMax) {
    if (isWithin(store.latest(), row, PAUSE)) {
      return;
    }
    LOG.atWarn()
        .addKeyValue("limitBytes", bytesMax)
        .log("the archive is full, and forgets ended work early; see 'ordinal cluster history'");
    try {
      boolean _ =
          store.change(draft -> {
            draft.put(SHELF, row, draft.documents().now().millis());
            return true;
          });
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
    }
  }

  private static boolean isWithin(Catalog seen, String row, Duration time) {
    return seen.on(SHELF, row)
        .filter(millis -> seen.documents().now().millis() - millis < time.toMillis())
        .isPresent();
  }
}
