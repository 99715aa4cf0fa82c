package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskLimits;
import java.time.Duration;

/** The time for which a store keeps the outcomes of ended jobs and wishes, in all its clusters. */
@Internal
public record OutcomeRetention(long seconds) {
  private static final long SECONDS_MIN = 60;
  private static final OutcomeRetention DEFAULT =
      new OutcomeRetention(Duration.ofDays(1).toSeconds());
  private static final Shelf<OutcomeRetention> SHELF =
      new Shelf<>("archive-settings", OutcomeRetention.class);
  private static final String NAME = "retention";

  public OutcomeRetention {
    if (seconds < SECONDS_MIN || seconds > TaskLimits.SECONDS_MAX) {
      throw new IllegalArgumentException(
          "outcomes are kept for one minute to ten years, not %d s".formatted(seconds));
    }
  }

  public static OutcomeRetention of(Catalog seen) {
    return seen.on(SHELF, NAME).orElse(DEFAULT);
  }

  public OutcomeRetention writeTo(Draft draft) {
    draft.put(SHELF, NAME, this);
    return this;
  }

  public Duration time() {
    return Duration.ofSeconds(seconds);
  }

  /** Returns the time before which an end has expired. */
  public Moment cutoff(Moment now) {
    return new Moment(now.millis() - time().toMillis());
  }
}
