package dev.ordinal.chaos.system;

/** What the store and the clients of a run use. */
enum Features {
  /** The log stays at its first feature level, so every restart replays it by the oldest rules. */
  FIRST_LEVEL,
  /** It reaches the newest level, and clients then send conditional transactions too. */
  CONDITIONS,
  /** As {@link #CONDITIONS}, and clients also use and watch resource pools. */
  POOLS,
  /** As {@link #CONDITIONS}, and each leader also runs a placer, beside a rival scheduler. */
  PLACER;

  static Features of(long seed) {
    return switch (Math.floorMod(seed, 8)) {
      case 0 -> CONDITIONS;
      case 2, 6 -> POOLS;
      case 4 -> PLACER;
      default -> FIRST_LEVEL;
    };
  }
}
