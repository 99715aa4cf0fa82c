package dev.ordinal.batch.protocol;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.proto.scheduler.v1.Limits;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Derives the state of one scheduler from a catalog, and keeps it current. For one thread at a
 * time.
 */
final class StateFeed {
  private static final long CHECK_PAUSE_MILLIS = 1_000;

  private final String cluster;
  private final String scheduler;
  private final StateLog log;
  private final AttributeCoverage attributes = new AttributeCoverage();
  private final UnitIndex units;
  private final UseFeed use;
  private final Supplier<Moment> clock;

  /** Holds the instances on which this scheduler's tasks are stopping. */
  private final Set<String> withStops = new TreeSet<>();

  private Catalog seen;
  private long checkedMillis;

  StateFeed(
      Catalog first, String cluster, String scheduler, String logName, Supplier<Moment> clock) {
    this.clock = clock;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.seen = first;
    this.log = new StateLog(logName);
    this.units = new UnitIndex(cluster, scheduler, log, attributes, clock);
    this.use = new UseFeed(log);
    units.readAll(first);
    readInstances(Lists.transform(first.fleet(cluster).instances(), Instance::id));
    readLimits();
  }

  String cluster() {
    return cluster;
  }

  String scheduler() {
    return scheduler;
  }

  Catalog seen() {
    return seen;
  }

  StateLog log() {
    return log;
  }

  UnitIndex units() {
    return units;
  }

  void readUse(LiveUse source) {
    use.update(seen, cluster, units.all(), source.of(new LiveUse.Scope(cluster, "")));
  }

  /** Goes on to a later catalog of the same history. */
  void advance(PendingChanges.Batch batch) {
    Catalog before = seen;
    seen = batch.seen();
    Set<String> instances = new TreeSet<>();
    before
        .fleet(cluster)
        .compare(
            seen.fleet(cluster),
            each -> instances.add(each.id()),
            each -> instances.add(each.id()));
    // A task that has replaced an equal one changes no free capacity, but may change the usable
    // capacity.
    batch.changes().stream()
        .flatMap(change -> change.assignments().stream())
        .filter(each -> each.cluster().equals(cluster))
        .forEach(each -> {
          instances.add(each.instance());
          // A reservation hides the capacity that becomes free under it, although a job may get it.
          if (ReservationRows.in(seen, cluster).on(each.instance()).stream()
              .anyMatch(Reservation::waits)) {
            log.repeat(StateLog.Subject.instance(each.instance()), seen.order());
          }
        });
    Set<Reservation> reservations =
        changed(ReservationRows.in(before, cluster), ReservationRows.in(seen, cluster));
    reservations.forEach(each -> instances.addAll(each.instances()));
    boolean hasOtherConstraints = attributes.update(instances, seen.fleet(cluster));
    if (batch.hasGap()) {
      seen.fleet(cluster).instances().forEach(each -> instances.add(each.id()));
    }
    if (batch.hasGap() || hasOtherConstraints) {
      units.readAll(seen);
    } else {
      units.update(seen, batch.changes(), reservations.stream().map(Reservation::owner));
    }
    instances.addAll(units.takeLeftInstances());
    readInstances(instances);
    readLimits();
  }

  /** Applies what changes without a transaction: a stop becomes overdue. */
  void passTime() {
    Moment now = clock.get();
    if (!withStops.isEmpty() && Math.abs(now.millis() - checkedMillis) >= CHECK_PAUSE_MILLIS) {
      checkedMillis = now.millis();
      units.checkStops(Preemption.snapshot(seen, cluster, now));
      units.update(seen, List.of(), Stream.empty());
      readInstances(List.copyOf(withStops));
      readLimits();
    }
  }

  private static Set<Reservation> changed(Reservations before, Reservations after) {
    return before.equals(after)
        ? Set.of()
        : Sets.symmetricDifference(before.all(), after.all()).immutableCopy();
  }

  private void readInstances(Collection<String> ids) {
    ClusterSnapshot snapshot = Preemption.snapshot(seen, cluster, clock.get());
    Fleet fleet = seen.fleet(cluster);
    for (String id : ids) {
      withStops.remove(id);
      snapshot
          .instance(id)
          .filter(host -> host.hasStopsOf(scheduler))
          .ifPresent(_ -> withStops.add(id));
      log.put(
          StateLog.Subject.instance(id),
          fleet
              .instance(id)
              .flatMap(_ -> snapshot.instance(id))
              .map(host ->
                  StateMessages.instance(
                      host,
                      fleet,
                      host.usableBy(
                              scheduler, units::hasTask, snapshot.reservations(), snapshot.now())
                          .free()))
              .orElse(null),
          seen.order());
    }
  }

  private void readLimits() {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    Limits.Builder limits = Limits.newBuilder().setMinRunSeconds((double) policy.minRunSeconds());
    units
        .usage()
        .forEach((share, own) -> {
          Resources ceiling = policy.quota(share).ceiling();
          if (!ceiling.equals(Resources.UNLIMITED)) {
            limits.addTotalCeilings(StateMessages.ceiling(share, ceiling, Resources.NONE));
            limits.addCeilings(
                StateMessages.ceiling(
                    share, ceiling, Sharing.usage(seen, cluster, share).minus(own)));
          }
        });
    log.put(StateLog.Subject.LIMITS, limits.build(), seen.order());
  }
}
