package dev.ordinal.manager.inspect;

import dev.ordinal.engine.quota.ShareTotals;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a cluster is shared, in one state of the store.
 *
 * @param preemption whether the operator has switched it on
 * @param supported false while a manager runs that is too old for this release
 * @param paused the names of schedulers
 * @param capacity of all registered instances
 * @param shares those with a quota or a task, by name
 * @param preemptions those that are not archived, the newest first
 * @param reservations in the order in which they get capacity
 * @param reservationCount the number of all reservations
 */
public record ShareReport(
    boolean preemption,
    boolean supported,
    List<String> paused,
    Resources capacity,
    List<Share> shares,
    List<Preemption> preemptions,
    List<Reserved> reservations,
    int reservationCount) {
  /** The operation of a manager that returns this. */
  public static final String OPERATION = "GetShares";

  public static final int PREEMPTIONS_MAX = 100;
  public static final int RESERVATIONS_MAX = 20;

  public ShareReport {
    paused = List.copyOf(paused);
    shares = List.copyOf(shares);
    preemptions = List.copyOf(preemptions);
    reservations = List.copyOf(reservations);
  }

  /**
   * The request of {@link #OPERATION}.
   *
   * @param all whether to lift {@link #PREEMPTIONS_MAX} and {@link #RESERVATIONS_MAX}
   */
  public record Query(@Nullable String cluster, @Nullable Boolean all) {}

  /**
   * One share.
   *
   * @param ceiling has {@link Resources#NO_LIMIT} where there is none
   * @param used by the tasks that have not stopped
   * @param borrowed the part of that above the guarantee
   */
  public record Share(
      String name,
      Resources guarantee,
      Resources ceiling,
      Resources used,
      Resources borrowed,
      int tasks) {}

  /**
   * A victim, and who took its capacity.
   *
   * @param at when it was told to stop
   * @param task its ID
   */
  public record Preemption(
      Moment at, String task, String group, String share, int precedence, Preemptor by) {}

  /** A {@link Reservation} without its instances and victims. */
  public record Reserved(
      String owner, Reservation.Purpose purpose, Resources amount, Moment since) {}

  /** Lists only the first preemptions and reservations. See {@link ShareTotals#of} for its cost. */
  public static ShareReport of(Catalog seen, String cluster) {
    ShareTotals found = ShareTotals.of(seen, cluster, PREEMPTIONS_MAX);
    return of(seen, cluster, found, PREEMPTIONS_MAX, RESERVATIONS_MAX);
  }

  /** Lists all preemptions and reservations. */
  public static ShareReport whole(Catalog seen, String cluster) {
    ShareTotals found = ShareTotals.of(seen, cluster, Integer.MAX_VALUE);
    return of(seen, cluster, found, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  private static ShareReport of(
      Catalog seen, String cluster, ShareTotals found, long preemptionsMax, long reservationsMax) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    SortedMap<String, ShareTotals.Total> totals = new TreeMap<>(found.byShare());
    policy.quotas().keySet().forEach(share -> totals.putIfAbsent(share, ShareTotals.Total.NONE));
    Set<Reservation> reserved = ReservationRows.in(seen, cluster).all();
    return new ShareReport(
        policy.preemption(),
        Versions.unsupported(seen).isEmpty(),
        List.copyOf(policy.paused()),
        capacity(seen, cluster),
        totals.entrySet().stream()
            .map(each -> shareOf(each.getKey(), each.getValue(), policy.quota(each.getKey())))
            .toList(),
        found.victims().stream()
            .flatMap(task -> Preemptor.of(task).map(by -> preemptionOf(task, by)).stream())
            .sorted(Comparator.comparingLong(each -> -each.at().millis()))
            .limit(preemptionsMax)
            .toList(),
        reserved.stream()
            .limit(reservationsMax)
            .map(each -> new Reserved(each.owner(), each.purpose(), each.amount(), each.since()))
            .toList(),
        reserved.size());
  }

  /** All that the registered instances have. */
  public static Resources capacity(Catalog seen, String cluster) {
    return seen.instanceStatesFrom(cluster, "")
        .map(InstanceState::instance)
        .filter(ContainerInstance::isRegistered)
        .map(Resources::of)
        .reduce(Resources.NONE, Resources::plus);
  }

  private static Preemption preemptionOf(Task victim, Preemptor by) {
    Entitlement own = victim.entitlement();
    Moment at =
        Objects.requireNonNullElse(victim.progress().times().stoppingAt(), victim.createdAt());
    return new Preemption(at, victim.id(), victim.group(), own.share(), own.precedence(), by);
  }

  private static Share shareOf(String name, ShareTotals.Total total, Quota quota) {
    return new Share(
        name,
        quota.guarantee(),
        quota.ceiling(),
        total.used(),
        total.used().above(quota.guarantee()),
        total.tasks());
  }
}
