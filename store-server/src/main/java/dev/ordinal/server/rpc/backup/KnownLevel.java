package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;

/**
 * The highest feature level that a backup program knows. The rows of level 0.8 are also valid at
 * level 0.7, and without pools at level 0.4. So an older program is shown its own level, and can
 * restore all that it saves.
 */
record KnownLevel(FeatureLevel level) {
  /** Releases up to 0.6.0 send no number, and have always been shown level 0.4. */
  static KnownLevel of(int number) {
    return new KnownLevel(
        FeatureLevel.of(
            Math.clamp(
                Integer.toUnsignedLong(number),
                FeatureLevel.V0_4.number(),
                FeatureLevel.NEWEST.number())));
  }

  /** Whether {@code state} is a pool, or has allocations. */
  static boolean usesPools(KeyState state) {
    return state instanceof KeyState.Pool || !state.allocations().isEmpty();
  }

  boolean hasPools() {
    return level.isAtLeast(FeatureLevel.V0_7);
  }

  Interlude.Settings shown(Interlude.Settings settings) {
    return level.isAtLeast(settings.level())
        ? settings
        : new Interlude.Settings(level, settings.quotaBytes(), settings.retention());
  }

  /** Refuses a program that could not restore the pools of {@code order}. */
  void requirePools(long order) {
    if (!hasPools()) {
      throw Errors.of(
          ErrorReason.BACKUP_PROGRAM_TOO_OLD,
          ("the store has resource pools at order ID %d, which this backup program does not know:"
                  + " use version 0.7 or newer, with the same destination")
              .formatted(order));
    }
  }
}
