package dev.ordinal.manager.usage;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.share.Resources;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds what each share has used, with less weight for each day that has passed since.
 *
 * @param minutes resources times minutes, by share
 */
public record DecayedUsage(SortedMap<String, Resources> minutes) {
  public static final DecayedUsage NONE = new DecayedUsage(new TreeMap<>());

  /** Older use has a thousandth of its weight. */
  private static final int HALF_LIVES = 10;

  /**
   * Present tasks count as if they ran this much longer. Shares with a similar past take turns by
   * that.
   */
  private static final int AHEAD_MINUTES = 60;

  private static final double MINUTE_MILLIS = 60_000;

  public DecayedUsage {
    minutes = ImmutableSortedMap.copyOfSorted(minutes);
  }

  /** Returns how many days matter for a half-life. */
  public static int days(int halfLifeDays) {
    return Math.min(UsageLedger.DAYS_MAX, HALF_LIVES * halfLifeDays);
  }

  /** The use of a day begins to decay when that day ends. */
  public static DecayedUsage of(UsageLedger ledger, int halfLifeDays) {
    double today = (double) ledger.now().millis() / UsageLedger.DAY_MILLIS;
    SortedMap<String, Resources> minutes = new TreeMap<>();
    ledger
        .sums()
        .forEach((cell, usage) -> {
          double ageDays = Math.max(0, today - cell.day().toEpochDay() - 1);
          double factor = StrictMath.pow(2, -ageDays / halfLifeDays) / MINUTE_MILLIS;
          minutes.merge(
              cell.share(),
              Resources.from(kind -> Math.round(factor * usage.allocated().get(kind))),
              Resources::plus);
        });
    return new DecayedUsage(minutes);
  }

  /**
   * Returns the past and present use of a share as one amount. The share with the least goes first.
   */
  public Resources with(String share, Resources present) {
    return minutes.isEmpty()
        ? present
        : minutes.getOrDefault(share, Resources.NONE).plus(present.times(AHEAD_MINUTES));
  }
}
