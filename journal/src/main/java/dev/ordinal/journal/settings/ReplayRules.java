package dev.ordinal.journal.settings;

/**
 * What earlier feature levels do differently. A log holds requests, so its replay must reach the
 * verdicts and digests of the level at which it was written. The recorded crashes in {@code
 * lab/compatibility} and the model of the journal pin these rules down.
 */
public record ReplayRules(FeatureLevel level) {
  /** Versions count no writes. */
  public boolean omitsAges() {
    return isBelow(FeatureLevel.V0_2);
  }

  /** A version does not name its lease. */
  public boolean omitsLeases() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** Records have neither a wall-clock time nor a caller. */
  public boolean ignoresStamps() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** A grant that is only for a new lease also applies to a live one. */
  public boolean regrantsLiveLeases() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** The settings keep neither the last backup nor a compaction mark. */
  public boolean ignoresMarks() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** Leases, sessions, slots and the ranges of a transaction are not bounded in bytes. */
  public boolean lacksByteBounds() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** The horizon does not follow the floor. */
  public boolean keepsHorizonBelowFloor() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** Each stored version has its own copy of its value. */
  public boolean lacksSharedValues() {
    return isBelow(FeatureLevel.V0_3);
  }

  /** A lease, a range deletion or a condition has no more keys than a plain transaction. */
  public boolean lacksBulkLimits() {
    return isBelow(FeatureLevel.V0_4);
  }

  /** In a closed pool, a row may only replace a freed allocation with one that it covers. */
  public boolean renewsWholeAllocationsOnly() {
    return isBelow(FeatureLevel.V0_8);
  }

  /** The limit on the allocations of a lease ignores those that the transaction frees. */
  public boolean countsOnlyAddedAllocations() {
    return isBelow(FeatureLevel.V0_8);
  }

  /** A refusal names neither the unmet demand nor the holders of a pool. */
  public boolean omitsRefusalDetails() {
    return isBelow(FeatureLevel.V0_8);
  }

  /** The state does not index the holders of pools. */
  public boolean lacksHolderIndex() {
    return isBelow(FeatureLevel.V0_8);
  }

  /** The state does not pack superseded versions into pages. */
  public boolean lacksPages() {
    return isBelow(FeatureLevel.V0_8);
  }

  /** A refusal does not compare a demand with the whole capacity of a pool. */
  public boolean omitsCapacityDetails() {
    return isBelow(FeatureLevel.V0_9);
  }

  /** A demand does not prefer a pool in which it fits to one in which it needs credit. */
  public boolean takesFirstAdmittingPool() {
    return isBelow(FeatureLevel.V0_9);
  }

  /** A row gets no credit for what other rows of its alternative have freed. */
  public boolean creditsOwnRowOnly() {
    return isBelow(FeatureLevel.V0_9);
  }

  /** An alternative is not tried again with its demands at the end. */
  public boolean meetsDemandsInOrderOnly() {
    return isBelow(FeatureLevel.V0_9);
  }

  /**
   * A row with a time to live gets an implicit lease, which counts towards the limits of leases.
   */
  public boolean makesImplicitLeases() {
    return isBelow(FeatureLevel.V0_10);
  }

  private boolean isBelow(FeatureLevel other) {
    return !level.isAtLeast(other);
  }
}
