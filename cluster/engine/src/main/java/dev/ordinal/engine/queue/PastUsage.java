package dev.ordinal.engine.queue;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.usage.DecayedUsage;
import dev.ordinal.manager.usage.UsageLedger;
import org.jspecify.annotations.Nullable;

/** Reads the past use of a cluster's shares, once a minute. Thread-safe. */
final class PastUsage {
  private static final long PERIOD_MILLIS = 60_000;

  private volatile @Nullable Reading last;

  private record Reading(Moment at, int halfLifeDays, DecayedUsage usage) {}

  /** A half-life of 0 means that the past does not count. */
  DecayedUsage of(Catalog seen, String cluster, int halfLifeDays, Moment now) {
    if (halfLifeDays == 0) {
      return DecayedUsage.NONE;
    }

    // All schedulers count up to the same full minute, so that they agree on the order.
    Moment minute = new Moment(now.millis() - Math.floorMod(now.millis(), PERIOD_MILLIS));
    Reading known = last;
    if (known == null || known.halfLifeDays != halfLifeDays || !known.at.equals(minute)) {
      UsageLedger ledger = UsageRows.read(seen, cluster, minute, DecayedUsage.days(halfLifeDays));
      known = new Reading(minute, halfLifeDays, DecayedUsage.of(ledger, halfLifeDays));
      last = known;
    }
    return known.usage;
  }
}
