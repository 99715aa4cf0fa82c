package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.PoolLevels;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.access.RuleChange;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import java.util.List;

/**
 * The highest feature level that a backup program knows. Most rows are also valid at earlier
 * levels. So an older program is shown its own level, and can restore all that it saves.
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

  /** The lowest level at which a row is valid, and at least 0.4. */
  static FeatureLevel neededBy(Key key, KeyState state) {
    if (state instanceof KeyState.Pool(ResourcePool pool)) {
      if (pool.status().isName() || pool.status().isReserved()) {
        return FeatureLevel.V0_9;
      }
      return pool.isOvercommitted() ? FeatureLevel.V0_8 : PoolLevels.ofPool(key, pool.capacity());
    }
    if (Reserved.isRule(key) && state.exists() && Rule.of(key) instanceof Rule.Grant grant) {
      return higher(FeatureLevel.V0_4, RuleChange.levelOf(List.of(grant)));
    }
    List<Allocation> allocations = state.allocations();
    FeatureLevel needed =
        allocations.isEmpty() ? FeatureLevel.V0_4 : PoolLevels.ofRow(allocations.size());
    for (Allocation each : allocations) {
      if (each.kind() != Allocation.Kind.ORDINARY) {
        return FeatureLevel.V0_9;
      }
      needed = higher(needed, PoolLevels.ofPool(each.pool(), each.amounts()));
    }
    return needed;
  }

  static FeatureLevel neededBy(JournalRecord record) {
    return record.effects().stream()
        .map(effect -> neededBy(effect.key(), effect.state()))
        .reduce(FeatureLevel.V0_4, KnownLevel::higher);
  }

  private static FeatureLevel higher(FeatureLevel one, FeatureLevel other) {
    return one.isAtLeast(other) ? one : other;
  }

  Interlude.Settings shown(Interlude.Settings settings) {
    return level.isAtLeast(settings.level())
        ? settings
        : new Interlude.Settings(level, settings.quotaBytes(), settings.retention());
  }

  /** Refuses a program that could not restore the pools of {@code order}. */
  void require(FeatureLevel needed, long order) {
    if (!level.isAtLeast(needed)) {
      throw Errors.of(
          ErrorReason.BACKUP_PROGRAM_TOO_OLD,
          ("the store uses a feature of resource pools at order ID %d, which this backup program"
                  + " does not know: use version %s or newer, with the same destination")
              .formatted(order, needed.version()));
    }
  }
}
