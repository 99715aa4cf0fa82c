package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.preemption.Reservation;
import dev.ordinal.manager.preemption.Reservations;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes reservations.
 *
 * <p>Whoever writes one also changes the <em>stamp</em> of each of its instances, which lives as
 * long. Every launch guards the stamp of its instance. So no launch overlooks a reservation.
 */
@Internal
public final class ReservationRows {
  private static final Tenure TENURE = Tenure.limited(Reservation.LIFETIME);

  /** In one transaction. */
  private static final int DELETIONS_MAX = 500;

  private ReservationRows() {}

  /** All reservations of a cluster. A mirror's catalog has them at no cost. */
  public static Reservations in(Catalog seen, String cluster) {
    if (seen instanceof IndexedCatalog indexed) {
      return indexed.index(cluster).reservations();
    }
    Reservations all = Reservations.NONE;
    for (Row row : seen.view().scan(Keys.RESERVATIONS.under(cluster)).toList()) {
      all = read(seen.documents(), cluster, row).map(all::with).orElse(all);
    }
    return all;
  }

  /** Empty if the row is unreadable, or has another key than its content says. */
  static Optional<Reservation> read(Documents documents, String cluster, Row row) {
    return documents
        .tryRead(row, Reservation.class)
        .filter(
            each -> Keys.last(row.key()).equals(each.id()) && key(cluster, each).equals(row.key()));
  }

  /**
   * The reservations that {@code owner} can use on an instance: none while one of its victims is
   * there.
   */
  public static List<Reservation> usable(
      Catalog seen, String cluster, @Nullable String owner, String instance) {
    List<Reservation> own =
        in(seen, cluster).on(instance).stream().filter(each -> each.owner().equals(owner)).toList();
    boolean hasVictim =
        own.stream()
            .flatMap(each -> each.victims().stream())
            .anyMatch(victim ->
                seen.view().get(Keys.PLACED.key(cluster, instance, victim.task())).isPresent());
    return hasVictim ? List.of() : own;
  }

  /** The instances as {@code owner} can use them. {@link Catalog#fleet} shows its room as taken. */
  public static Fleet fleetFor(Catalog seen, String cluster, String owner) {
    Fleet fleet = seen.fleet(cluster);
    for (Instance instance : instancesFor(seen, cluster, owner)) {
      fleet = fleet.with(instance);
    }
    return fleet;
  }

  /** Only the instances on which it has a reservation. */
  public static List<Instance> instancesFor(Catalog seen, String cluster, String owner) {
    Reservations all = in(seen, cluster);
    return all.of(owner).stream()
        .flatMap(each -> each.instances().stream())
        .distinct()
        .flatMap(id -> unreserved(seen, cluster, id).stream())
        .map(instance ->
            all.leftFor(instance, usable(seen, cluster, owner, instance.id())::contains))
        .toList();
  }

  /** A registered instance, with its reserved room as free. */
  public static Optional<Instance> unreserved(Catalog seen, String cluster, String id) {
    return seen.instanceState(cluster, id)
        .filter(state -> state.instance().isRegistered())
        .map(state ->
            seen instanceof IndexedCatalog
                ? Objects.requireNonNull(seen.roster(cluster).instances().get(id))
                : state.forPlacement());
  }

  /** The transaction conflicts if the reservation has changed or ended. */
  public static void delete(Draft draft, String cluster, Reservation reservation) {
    draft.writes().delete(key(cluster, reservation));
  }

  /** Deletes any number of reservations. */
  public static void deleteAll(ClusterStore store, String cluster, List<Reservation> unwanted) {
    for (List<Reservation> some : Lists.partition(unwanted, DELETIONS_MAX)) {
      store.update(draft -> some.forEach(each -> delete(draft, cluster, each)));
    }
  }

  static void put(Draft draft, String cluster, Reservation reservation) {
    draft
        .writes()
        .operation(
            Operation.put(key(cluster, reservation), Documents.write(reservation), TENURE)
                .asBlind());
    reservation
        .instances()
        .forEach(id -> stamp(draft, Keys.RESERVED.key(cluster, id), reservation));
  }

  static void stamp(Draft draft, Key key, Reservation cause) {
    draft
        .writes()
        .operation(
            Operation.put(key, Value.of(cause.id() + "@" + draft.order()), TENURE).asBlind());
  }

  static KeyRange rowsOf(String cluster, String owner) {
    return Keys.RESERVATIONS.under(cluster, hash(owner));
  }

  private static Key key(String cluster, Reservation reservation) {
    return Keys.RESERVATIONS.key(cluster, hash(reservation.owner()), reservation.id());
  }

  static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
