package dev.ordinal.batch;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.usage.DecayedUsage;
import java.time.Duration;

/** Reads the past use of a cluster's shares, at most once a minute. For one thread. */
final class PastUsage {
  private static final Duration AGE_MAX = Duration.ofMinutes(1);

  private DecayedUsage known = DecayedUsage.NONE;
  private int knownHalfLifeDays;
  private long readAtMillis;

  /** A half-life of 0 means that the past does not count. */
  DecayedUsage of(Catalog seen, String cluster, int halfLifeDays, Moment now) {
    if (halfLifeDays == 0) {
      return DecayedUsage.NONE;
    }
    if (halfLifeDays != knownHalfLifeDays
        || Math.abs(now.millis() - readAtMillis) >= AGE_MAX.toMillis()) {
      known =
          DecayedUsage.of(
              UsageRows.read(seen, cluster, now, DecayedUsage.days(halfLifeDays)), halfLifeDays);
      knownHalfLifeDays = halfLifeDays;
      readAtMillis = now.millis();
    }
    return known;
  }
}
