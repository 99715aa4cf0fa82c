package dev.ordinal.chaos.system;

/** What the store and the clients of a run use. */
enum Features {
  /** The log stays at its first feature level, so every restart replays it by the oldest rules. */
  FIRST_LEVEL,
  /** It reaches the newest level, and clients then send conditional transactions too. */
  CONDITIONS,
  /** As {@link #CONDITIONS}, and clients also use and watch resource pools. */
  POOLS;

  static Features of(long seed) {
    return switch (Math.floorMod(seed, 4)) {
      case 0 -> CONDITIONS;
      case 2 -> POOLS;
      default -> FIRST_LEVEL;
    };
  }
}
