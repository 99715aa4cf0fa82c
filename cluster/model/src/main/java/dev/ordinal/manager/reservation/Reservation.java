package dev.ordinal.manager.reservation;

import com.google.common.collect.Iterables;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reservation keeps resources for its owner: for one task, or for all tasks of a gang. It takes
 * nothing from the counters, so it can cover resources that other tasks still use. Those pass to
 * the owner when these tasks end.
 *
 * @param id unique in its cluster
 * @param owner the group of a job, service or daemon, or the name of a wish or request
 * @param since when the owner began to reserve; renewals and moves keep it
 * @param expiresAt by the writer's clock; the store deletes the row after {@link #LIFETIME}
 * @param amount what the tasks will add to the use of their share
 * @param slots empty while the tasks wait at the ceiling of their share
 * @param victims the tasks that were stopped for it
 * @param estimate null unless it waits only for tasks with time limits
 */
public record Reservation(
    String id,
    String owner,
    Entitlement entitlement,
    Purpose purpose,
    Moment since,
    Moment expiresAt,
    Resources amount,
    List<Slot> slots,
    List<Victim> victims,
    @Nullable Estimate estimate) {
  /** A reservation ends after this time, unless its owner renews it. */
  public static final Duration LIFETIME = Duration.ofMinutes(2);

  /**
   * Reservations get free resources in this order. It is the same on all instances, so no two wait
   * for each other. Those that have freed their resources themselves come first, then the higher
   * rank, then the older.
   */
  public static final Comparator<Reservation> ORDER =
      Comparator.comparing(Reservation::waits)
          .thenComparing(Reservation::entitlement, Entitlement.BY_RANK.reversed())
          .thenComparingLong(each -> each.since.millis())
          .thenComparing(Reservation::owner)
          .thenComparing(Reservation::id);

  /** An owner in a custom scheduler is this text, followed by {@code SCHEDULER/JOB[:INDEX]}. */
  public static final String PLAN_OWNERS = "plan:";

  /** A waiting reservation tries other instances at this age, and whenever its age has doubled. */
  private static final long MOVE_MILLIS = 600_000;

  private static final Pattern OF_PLAN = Pattern.compile("^" + PLAN_OWNERS + "[^/]+/([^:]+).*");

  /** Says where the resources come from. */
  public enum Purpose {
    /** A task of the owner has freed them, or the instance is new and the owner is a daemon. */
    REPLACEMENT,
    /** Tasks that are stopping will free them. */
    PREEMPTION,
    /** Tasks will free them when they end by themselves. */
    WAITING
  }

  /** Names a preempted task and its instance by their IDs. */
  public record Victim(String task, String instance) {}

  /**
   * Says when the owner will have its slots, if all tasks run to their limits.
   *
   * @param end null: the owner's own tasks have no limit
   */
  public record Estimate(Moment start, @Nullable Moment end) {}

  public Reservation {
    Stream.of(id, owner, entitlement, purpose, since, expiresAt, amount)
        .forEach(Objects::requireNonNull);
    slots = List.copyOf(slots);
    victims = List.copyOf(victims);
  }

  /** Returns the group of the job that a plan has reserved for, or else the owner itself. */
  public static String groupOf(String owner) {
    return OF_PLAN.matcher(owner).replaceFirst("job:$1");
  }

  /** Keeps a slot for the next task of a service or daemon. */
  public static Reservation replacing(
      String id, String owner, Entitlement who, Slot slot, Moment now) {
    return new Reservation(
        id,
        owner,
        who,
        Purpose.REPLACEMENT,
        now,
        expiry(now),
        slot.amount(),
        List.of(slot),
        List.of(),
        null);
  }

  public static Moment expiry(Moment written) {
    return new Moment(written.millis() + LIFETIME.toMillis());
  }

  public boolean waits() {
    return purpose == Purpose.WAITING;
  }

  /**
   * Returns whether such work must leave its capacity alone. A higher rank passes one that waits.
   */
  public boolean binds(Entitlement who) {
    return !waits() || !who.outranks(entitlement);
  }

  /** Returns the IDs of its instances. */
  public List<String> instances() {
    return slots.size() == 1
        ? List.of(slots.getFirst().instance())
        : slots.stream().map(Slot::instance).distinct().toList();
  }

  public List<Slot> slotsOn(String instance) {
    return slots.size() == 1 && slots.getFirst().instance().equals(instance)
        ? slots
        : slots.stream().filter(slot -> slot.instance().equals(instance)).toList();
  }

  /** Returns this reservation without the victims that have these IDs. */
  public Reservation withoutVictims(Set<String> tasks) {
    List<Victim> others = victims.stream().filter(each -> !tasks.contains(each.task())).toList();
    return new Reservation(
        id, owner, entitlement, purpose, since, expiresAt, amount, slots, others, estimate);
  }

  public Reservation with(@Nullable Estimate other) {
    return new Reservation(
        id, owner, entitlement, purpose, since, expiresAt, amount, slots, victims, other);
  }

  /** Returns it with its slots in the order of these instances, as far as they are named. */
  public Reservation inOrderOf(List<String> instances) {
    List<Slot> rest = new ArrayList<>(slots);
    List<Slot> ordered = new ArrayList<>();
    for (String id : instances) {
      int found = Iterables.indexOf(rest, slot -> slot.instance().equals(id));
      if (found >= 0) {
        ordered.add(rest.remove(found));
      }
    }
    ordered.addAll(rest);
    return withSlots(ordered);
  }

  Reservation withSlots(List<Slot> others) {
    return new Reservation(
        id, owner, entitlement, purpose, since, expiresAt, amount, others, victims, estimate);
  }

  /** Returns whether a task that ends at this time may use its capacity. */
  public boolean startsAfter(long endMillis) {
    return estimate != null && endMillis <= estimate.start.millis();
  }

  /**
   * Returns whether tasks within the share's guarantee may overtake this reservation now. They may
   * for one minute each time its age doubles. So endless tasks cannot keep the guarantee idle, and
   * finite ones cannot starve the owner. These minutes coincide for all reservations.
   */
  public boolean yieldsAt(Moment now) {
    long period = Long.highestOneBit(Duration.ofMillis(now.millis() - since.millis()).toMinutes());
    return waits() && period > 1 && Duration.ofMillis(now.millis()).toMinutes() % period == 0;
  }

  /**
   * Returns when it should next try other instances, because the tasks that it waits for may never
   * end. The period between tries doubles, so one period outlasts any task that does end.
   */
  public long moveAfter(long millis) {
    long periods = Math.max(0, millis - since.millis()) / MOVE_MILLIS;
    return since.millis() + Math.max(1, 2 * Long.highestOneBit(periods)) * MOVE_MILLIS;
  }

  public long writtenMillis() {
    return expiresAt.millis() - LIFETIME.toMillis();
  }

  /** A replacement is never renewed, so a task that keeps failing loses its reservation. */
  public boolean needsRenewal(Moment now) {
    return purpose != Purpose.REPLACEMENT
        && Math.abs(now.millis() - writtenMillis()) >= LIFETIME.toMillis() / 2;
  }

  public Reservation renewed(Moment now) {
    return new Reservation(
        id, owner, entitlement, purpose, since, expiry(now), amount, slots, victims, estimate);
  }

  /** Returns whether it differs from an earlier one in nothing but its expiry. */
  public boolean renews(Reservation earlier) {
    return equals(earlier.renewed(new Moment(writtenMillis())));
  }
}
