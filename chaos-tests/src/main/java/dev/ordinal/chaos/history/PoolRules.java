package dev.ordinal.chaos.history;

/** How the demands of an alternative are met. */
enum PoolRules {
  /** A row may take back only what it has freed itself, and takes the first candidate that can. */
  BELOW_0_9,
  IN_ORDER,
  /** The second try of an alternative, with its demands at the end. */
  POSTPONED;

  /** Whether a store accepts {@code change} only from feature level 0.9 on. */
  static boolean needLevel09(SeenChange change) {
    return (change instanceof SeenChange.Reallocate move && move.pools() != null)
        || change.demands().stream()
            .map(SeenDemand::kind)
            .anyMatch(
                kind -> kind == SeenDemand.Kind.RESERVING || kind == SeenDemand.Kind.EXCLUSIVE);
  }
}
