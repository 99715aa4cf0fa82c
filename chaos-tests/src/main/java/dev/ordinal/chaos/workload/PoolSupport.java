package dev.ordinal.chaos.workload;

import dev.ordinal.journal.settings.FeatureLevel;

/** The operations on resource pools that a workload may use. */
public enum PoolSupport {
  NONE,
  /** Those of feature level 0.7. */
  BASIC,
  /** Also overcommitment, partial writes, distinct candidates and the deletion of holders. */
  FULL,
  /** Also reservations, names, partial moves and swaps. */
  WAITING;

  /** What a store at {@code level} has. */
  public static PoolSupport at(FeatureLevel level) {
    return switch (level) {
      case V0_1, V0_2, V0_3, V0_4 -> NONE;
      case V0_7 -> BASIC;
      case V0_8 -> FULL;
      case V0_9, V0_10 -> WAITING;
    };
  }
}
