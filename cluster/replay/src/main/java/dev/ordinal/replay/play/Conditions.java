package dev.ordinal.replay.play;

import dev.ordinal.replay.trace.SharingSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the runs of a replay assume.
 *
 * @param restartCost the time that a task needs to resume from its checkpoint; null: it has none
 */
public record Conditions(
    SharingSettings sharing, @Nullable Duration restartCost, boolean hasFaults) {
  public static final Conditions PLAIN = new Conditions(SharingSettings.NONE, null, false);
}
