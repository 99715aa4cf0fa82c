package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the reservations of a cluster. */
@Internal
public final class ReservationRows {
  private ReservationRows() {}

  /** Returns all reservations of a cluster. A mirror's catalog has them in its index. */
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

  /** Returns nothing if the row is unreadable, or has another key than its content says. */
  static Optional<Reservation> read(Documents documents, String cluster, Row row) {
    return documents
        .tryRead(row, Reservation.class)
        .filter(
            each -> Keys.last(row.key()).equals(each.id()) && key(cluster, each).equals(row.key()));
  }

  /**
   * Returns the reservations that {@code owner} can use on an instance. It can use none while one
   * of its victims is there.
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

  /**
   * Returns the instances as {@code owner} can use them. {@link Catalog#fleet} shows its
   * reservations as taken.
   */
  public static Fleet fleetFor(Catalog seen, String cluster, String owner) {
    Fleet fleet = seen.fleet(cluster);
    for (Instance instance : instancesFor(seen, cluster, owner)) {
      fleet = fleet.with(instance);
    }
    return fleet;
  }

  /**
   * Returns a mirror's catalog as a scheduler should see it: its own reservations take nothing from
   * {@link Catalog#fleet}.
   *
   * @param prefix the names of the scheduler's owners begin with it
   */
  public static Catalog seenBy(Catalog seen, String cluster, String prefix) {
    Reservations all = in(seen, cluster);
    List<Instance> hosts =
        all.owners(prefix).stream()
            .flatMap(owner -> all.of(owner).stream())
            .flatMap(each -> each.instances().stream())
            .distinct()
            .flatMap(id -> unreserved(seen, cluster, id).stream())
            .toList();
    if (hosts.isEmpty() || !(seen instanceof IndexedCatalog indexed)) {
      return seen;
    }
    Fleet fleet = seen.fleet(cluster);
    for (Instance host : hosts) {
      fleet = fleet.with(all.leftFor(host, each -> each.owner().startsWith(prefix)));
    }
    return new IndexedCatalog(
        seen.view(),
        seen.documents(),
        indexed.indexes().plus(cluster, indexed.index(cluster).with(fleet)));
  }

  /** Returns only the instances on which {@code owner} has a reservation. */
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

  /** Returns a registered instance, with its reserved resources counted as free. */
  public static Optional<Instance> unreserved(Catalog seen, String cluster, String id) {
    return seen.instanceState(cluster, id)
        .filter(state -> state.instance().isRegistered())
        .map(state ->
            seen instanceof IndexedCatalog
                ? Objects.requireNonNull(seen.roster(cluster).instances().get(id))
                : state.forPlacement());
  }

  public static KeyRange rowsOf(String cluster, String owner) {
    return Keys.RESERVATIONS.under(cluster, hash(owner));
  }

  static Key key(String cluster, Reservation reservation) {
    return Keys.RESERVATIONS.key(cluster, hash(reservation.owner()), reservation.id());
  }

  public static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
