package dev.ordinal.engine.planning;

import dev.ordinal.engine.queue.CatalogView;
import dev.ordinal.engine.queue.plan.Rivals;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.TaskEnds;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shows the instances of a cluster with the tasks that are planned, but not in the catalog yet.
 * Each task counts exactly once. An update costs time only for the instances that have changed.
 *
 * <p>Reserved resources count as taken, except for the owner whose item is being planned.
 */
public final class AssumedFleet implements Rivals.Launches {
  private final String cluster;

  /** Holds the planned launches by the ID of their first instance. No list is empty. */
  private final Map<String, List<Launch>> assumed = new HashMap<>();

  /** Holds what the planned launches add to the usage of each share. */
  private final Map<String, Resources> charges = new HashMap<>();

  /** Holds the reservations that each planned item deletes, under its first launch. */
  private final IdentityHashMap<Launch, List<Reservation>> used = new IdentityHashMap<>();

  /** Holds the IDs of the instances whose last new task is that of a rival. */
  private final Set<String> contested = new HashSet<>();

  private Catalog seen;
  private Fleet stored;
  private Fleet fleet;

  /** These reservations remain after the planned launches. */
  private Reservations reservations;

  private @Nullable String owner;

  /** Null until an item is planned on the present catalog. */
  private @Nullable Rivals rivals;

  public AssumedFleet(Catalog seen, String cluster) {
    this.cluster = cluster;
    this.seen = seen;
    this.stored = seen.fleet(cluster);
    this.fleet = stored;
    this.reservations = ReservationRows.in(seen, cluster);
  }

  public Catalog seen() {
    return seen;
  }

  Rivals rivals(Moment now) {
    if (rivals == null) {
      rivals = new Rivals(CatalogView.of(seen, cluster, now));
    }
    return rivals;
  }

  Reservations reservations() {
    return reservations;
  }

  @Override
  public Resources ofShare(String share) {
    return charges.getOrDefault(share, Resources.NONE);
  }

  /**
   * Returns the instances as this owner can use them. Null stands for an item without reservations.
   */
  public Fleet fleetFor(@Nullable String next) {
    if (!Objects.equals(owner, next)) {
      Set<String> changed = instancesOf(reservations.of(owner));
      changed.addAll(instancesOf(reservations.of(next)));
      owner = next;
      changed.forEach(this::rebuild);
    }
    return withoutVictimsOfGang();
  }

  /**
   * Returns what an item can use, also by {@link Backfill}.
   *
   * @param now the time of its launch
   */
  Room roomFor(WorkItem item, Moment now) {
    Fleet open =
        fleetFor(reservations.of(item.reservation()).isEmpty() ? null : item.reservation());
    long end =
        reservations.all().isEmpty()
            ? Overruns.NEVER
            : item.tasks().stream()
                .mapToLong(task -> task.template().endMillis(now))
                .max()
                .orElse(Overruns.NEVER);
    if (end == Overruns.NEVER) {
      return new Room(open, reservations);
    }
    Backfill backfill = TaskEnds.backfill(seen, cluster, reservations);
    Reservations respected = backfill.against(end, owner);
    for (Instance each : backfill.instances()) {
      if (open.instance(each.id()).isPresent()) {
        open = open.with(respected.leftFor(addedTo(each), usable(each.id())::contains));
      }
    }
    return new Room(open, respected);
  }

  /** Holds the instances as an item can use them, and the reservations that it must respect. */
  record Room(Fleet fleet, Reservations respected) {}

  /** The launch of a gang ends its reservation, so it must avoid the instances of its victims. */
  private Fleet withoutVictimsOfGang() {
    Fleet open = fleet;
    for (Reservation own : reservations.of(owner)) {
      if (own.slots().size() > 1) {
        for (String id : own.instances()) {
          open = usable(id).isEmpty() ? open.without(id) : open;
        }
      }
    }
    return open;
  }

  /** Returns the reservations that the last owner can use on an instance, in their order. */
  List<Reservation> usable(String instance) {
    return ReservationRows.usable(seen, cluster, owner, instance).stream()
        .filter(reservations.all()::contains)
        .toList();
  }

  public void follow(Catalog later) {
    Fleet before = stored;
    Catalog earlier = seen;
    seen = later;
    rivals = null;
    stored = later.fleet(cluster);
    readReservations();
    if (assumed.isEmpty() && reservations.of(owner).isEmpty()) {
      fleet = stored;
      owner = null;
      return;
    }
    Set<String> changed = instancesOf(reservations.of(owner));
    changed.removeIf(id -> isAsIn(earlier, id));
    before.compare(stored, old -> changed.add(old.id()), now -> changed.add(now.id()));
    for (String id : changed) {
      long expected = room(id);
      rebuild(id);
      if (room(id) < expected) {
        contested.add(id);
      }
    }
  }

  /** Returns a number that shrinks with each task of the instance. */
  private long room(String id) {
    return fleet.instance(id).map(each -> each.free().cpu() + each.free().memory()).orElse(0L);
  }

  /** Returns whether a rival is filling the instance, and so may have launches in flight for it. */
  boolean isContested(Instance instance) {
    return contested.contains(instance.id());
  }

  /** Notes that this task, which the catalog shows, is not that of a rival. */
  public void recordOwn(Task task) {
    contested.remove(task.instanceId());
  }

  /** A mirror's catalogs share the objects that have not changed. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isAsIn(Catalog earlier, String id) {
    return earlier.instanceState(cluster, id).orElse(null)
            == seen.instanceState(cluster, id).orElse(null)
        && ReservationRows.in(earlier, cluster).on(id) == ReservationRows.in(seen, cluster).on(id);
  }

  private void readReservations() {
    reservations = ReservationRows.in(seen, cluster);
    used.values().forEach(some -> some.forEach(each -> reservations = reservations.without(each)));
  }

  /** Counts the launches of an item, and the end of the reservations that it uses. */
  public void assume(List<Launch> launches, List<Reservation> ended) {
    for (Launch launch : launches) {
      String id = instanceOf(launch);
      assumed.computeIfAbsent(id, _ -> new ArrayList<>()).add(launch);
      fleet = fleet.with(charged(fleet.instance(id).orElseThrow(), launch));
      charge(launch, 1);
    }
    if (!ended.isEmpty()) {
      used.put(launches.getFirst(), ended);
      ended.forEach(each -> reservations = reservations.without(each));
      instancesOf(ended).forEach(this::rebuild);
    }
  }

  /** Frees the resources of a launch that was refused, or that went to another instance. */
  @SuppressWarnings("ReferenceEquality") // Comparing whole tasks is slow.
  public void forget(Launch launch) {
    String id = instanceOf(launch);
    List<Launch> there = assumed.get(id);
    if (there != null && there.removeIf(each -> each == launch)) {
      charge(launch, -1);
      rebuild(id);
    }
    List<Reservation> ended = used.remove(launch);
    if (ended != null) {
      ended.stream()
          .filter(ReservationRows.in(seen, cluster).all()::contains)
          .forEach(each -> reservations = reservations.with(each));
      instancesOf(ended).forEach(this::rebuild);
    }
  }

  private void charge(Launch launch, int sign) {
    charges.merge(
        launch.places().getFirst().entitlement().share(),
        Resources.of(launch.need()).times(sign),
        Resources::plus);
  }

  private void rebuild(String id) {
    assumed.computeIfPresent(
        id,
        (_, there) -> {
          there.removeIf(this::retireIfStored);
          return there.isEmpty() ? null : there;
        });
    Instance instance = stored.instance(id).orElse(null);
    if (instance == null) {
      fleet = fleet.without(id);
    } else if (isReserved(id)) {
      fleet = fleet.with(reservations.leftFor(unreserved(id), usable(id)::contains));
    } else {
      fleet = fleet.with(addedTo(instance));
    }
  }

  private boolean retireIfStored(Launch launch) {
    boolean isStored = seen.hasTask(cluster, launch.places().getFirst().id());
    if (isStored) {
      charge(launch, -1);
    }
    return isStored;
  }

  boolean isReserved(String instance) {
    return !ReservationRows.in(seen, cluster).on(instance).isEmpty();
  }

  /** Returns an instance of the fleet, with its reserved resources counted as free. */
  Instance unreserved(String id) {
    return addedTo(ReservationRows.unreserved(seen, cluster, id).orElseThrow());
  }

  @Override
  public boolean haveUsed(Reservation reservation, String instance) {
    return reservations.on(instance).stream().noneMatch(each -> each.id().equals(reservation.id()));
  }

  @Override
  public Instance addedTo(Instance before) {
    Instance instance = before;
    for (Launch launch : assumed.getOrDefault(before.id(), List.of())) {
      instance = charged(instance, launch);
    }
    return instance;
  }

  private static Set<String> instancesOf(Collection<Reservation> some) {
    Set<String> ids = new LinkedHashSet<>();
    some.forEach(each -> ids.addAll(each.instances()));
    return ids;
  }

  static String instanceOf(Launch launch) {
    return launch.places().getFirst().instanceId();
  }

  static Instance charged(Instance instance, Launch launch) {
    Task task = launch.places().getFirst();
    return instance.with(launch.need(), task.group(), task.gpuIds());
  }
}
