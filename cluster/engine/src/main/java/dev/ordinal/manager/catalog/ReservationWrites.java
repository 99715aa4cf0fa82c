package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.reservation.Reservation;
import java.util.List;

/**
 * Writes and deletes reservations.
 *
 * <p>Each write also changes the <em>stamp</em> of the reservation's instances, a row with the same
 * lifetime. Every launch guards the stamp of its instance. So no launch overlooks a reservation.
 */
@Internal
public final class ReservationWrites {
  private static final Tenure TENURE = Tenure.limited(Reservation.LIFETIME);

  /** One transaction deletes at most this many reservations. */
  private static final int DELETIONS_MAX = 500;

  private ReservationWrites() {}

  /** The transaction conflicts if the reservation has changed or ended. */
  public static void delete(Draft draft, String cluster, Reservation reservation) {
    draft.writes().delete(ReservationRows.key(cluster, reservation));
  }

  /** Deletes any number of reservations. */
  public static void deleteAll(ClusterStore store, String cluster, List<Reservation> unwanted) {
    for (List<Reservation> some : Lists.partition(unwanted, DELETIONS_MAX)) {
      store.update(draft -> some.forEach(each -> delete(draft, cluster, each)));
    }
  }

  public static void put(Draft draft, String cluster, Reservation reservation) {
    Key key = ReservationRows.key(cluster, reservation);
    Value value = draft.documents().writeCached(key, reservation);
    draft.writes().operation(Operation.put(key, value, TENURE).asBlind());
    reservation
        .instances()
        .forEach(id -> stamp(draft, Keys.RESERVED.key(cluster, id), reservation));
  }

  public static void stamp(Draft draft, Key key, Reservation cause) {
    draft
        .writes()
        .operation(
            Operation.put(key, Value.of(cause.id() + "@" + draft.order()), TENURE).asBlind());
  }
}
