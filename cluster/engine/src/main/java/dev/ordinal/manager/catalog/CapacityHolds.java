package dev.ordinal.manager.catalog;

import dev.ordinal.client.Lease;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.placement.Amount;
import java.time.Duration;
import java.util.SortedMap;

/** Commits the changes of a {@link CapacityHold}, and gives a new one its lease. */
record CapacityHolds(ClusterStore store, OrdinalClient client) {
  /** See {@link ClusterStore#hold}. */
  boolean hold(
      Catalog seen, ReservationOwner who, SortedMap<String, Amount> wanted, Duration time) {
    CapacityHold held = CapacityHold.of(seen, who.cluster(), who.group());
    Transaction.Builder transaction =
        Transaction.reading(seen.view().history(), seen.view().order())
            .read(who.shelf().key(who.record()));
    if (!held.isEmpty()) {
      return store.isDone(
          client.commit(transaction.group(held.become(wanted, held.lease())).build()));
    }
    Lease lease = client.leaseFor(time);
    boolean isHeld = false;
    try {
      isHeld =
          store.isDone(client.commit(transaction.group(held.become(wanted, lease.id())).build()));
    } finally {
      if (!isHeld) {
        lease.close();
      }
    }
    return isHeld;
  }

  void giveBack(Catalog seen, String cluster, String group) {
    CapacityHold held = CapacityHold.of(seen, cluster, group);
    if (!held.isEmpty()) {
      boolean _ =
          store.isDone(
              client.commit(
                  Transaction.reading(seen.view().history(), seen.view().order())
                      .group(held.end())
                      .build()));
    }
  }
}
