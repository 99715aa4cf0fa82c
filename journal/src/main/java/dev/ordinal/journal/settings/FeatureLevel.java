package dev.ordinal.journal.settings;

/**
 * The behaviour that all replicas of a store have agreed on. A replica of a newer version acts like
 * the older ones until the leader raises the level by a command in the log, so verdicts stay equal
 * during a rolling upgrade. The level never falls.
 */
public enum FeatureLevel {
  /** The behaviour of version 0.1. A new store starts here. */
  V0_1(0, "0.1"),

  /** Rows count their writes, and the store can have rules of access. */
  V0_2(1, "0.2"),

  /**
   * The horizon follows the floor, and the quota can be set. Leases, sessions and the effects of a
   * slot are bounded in bytes. Transactions can be conditional, values can have 1.5 MiB, and each
   * version keeps its lease.
   */
  V0_3(2, "0.3"),

  /** Range deletions, conditions and leases can have far more keys, and leases can last longer. */
  V0_4(3, "0.4"),

  /** The store has resource pools, and compresses the entries of its log. */
  V0_7(4, "0.7"),

  /**
   * The state packs its superseded versions into pages. Pools can be overcommitted, know their
   * holders, and have higher limits.
   */
  V0_8(5, "0.8"),

  /**
   * Every member handles lasting faults as version 0.9 does. Pools have reservations, names and
   * partial moves, and an alternative is judged by its whole effect on them.
   */
  V0_9(6, "0.9"),

  /** Every member refuses calls that are meant for another store. */
  V0_10(7, "0.10");

  /** The highest level that this program supports. */
  public static final FeatureLevel NEWEST = V0_10;

  private final int number;
  private final String version;

  FeatureLevel(int number, String version) {
    this.number = number;
    this.version = version;
  }

  /** Throws {@link IllegalArgumentException} if this program does not know the level. */
  public static FeatureLevel of(int number) {
    for (FeatureLevel level : values()) {
      if (level.number == number) {
        return level;
      }
    }
    throw new IllegalArgumentException("unknown feature level " + number);
  }

  /** Identifies the level in the log, on disk and between peers. */
  public int number() {
    return number;
  }

  /** The first version of Ordinal that supports the level, such as {@code 0.2}. */
  public String version() {
    return version;
  }

  public boolean isAtLeast(FeatureLevel other) {
    return number >= other.number;
  }
}
