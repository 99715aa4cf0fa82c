package dev.ordinal.manager.reservation;

import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which reserved capacity a task with a time limit may use. It may use all capacity of a
 * reservation that starts after its end. Otherwise it may use the CPU and memory that other tasks
 * will make up for by that start. For one thread.
 */
public final class Backfill {

  /** One pass of a scheduler tries to backfill this many jobs or wishes. */
  public static final int TRIES_MAX = 1_000;

  /** A reservation counts on this many ends. A launch guards each, so this bounds its size. */
  private static final int ENDS_MAX = 64;

  private final Reservations all;
  private final List<Reservation> estimated;
  private final Function<String, Optional<Host>> hosts;
  private final Map<String, List<Release>> counted = new HashMap<>();
  private final Map<String, Reservation> reduced = new HashMap<>();
  private final Map<String, Long> starts = new HashMap<>();

  /** Holds the results for owners without reservations, by {@link #startingAfter}. */
  private final Map<Long, Reservations> respected = new HashMap<>();

  /**
   * Describes an instance.
   *
   * @param instance with its reserved capacity as free
   * @param ends of its tasks with time limits, the largest first
   */
  public record Host(Instance instance, List<Release> ends) {}

  public Backfill(Reservations all, Function<String, Optional<Host>> hosts) {
    this.all = all;
    this.estimated = all.estimated();
    this.hosts = hosts;
  }

  /** Returns whether no reservation lends any capacity. */
  public boolean isEmpty() {
    return estimated.isEmpty();
  }

  public Reservations reservations() {
    return all;
  }

  /** Returns the instances that may have such capacity, with their reserved capacity as free. */
  public List<Instance> instances() {
    return estimated.stream()
        .flatMap(each -> each.instances().stream())
        .distinct()
        .flatMap(id -> hosts.apply(id).stream())
        .map(Host::instance)
        .toList();
  }

  /**
   * Counts the reservations that start after an end. Tasks with equal counts get equal capacity.
   */
  public long startingAfter(long endMillis) {
    return estimated.stream().filter(each -> endMillis <= start(each)).count();
  }

  /**
   * Returns the reservations that a task must respect.
   *
   * @param endMillis as from {@link Overruns#endMillis}
   * @param owner its reservations stay as they are
   */
  public Reservations against(long endMillis, @Nullable String owner) {
    if (endMillis == Overruns.NEVER) {
      return all;
    }
    return all.of(owner).isEmpty()
        ? respected.computeIfAbsent(startingAfter(endMillis), _ -> withoutLent(endMillis, null))
        : withoutLent(endMillis, owner);
  }

  private Reservations withoutLent(long endMillis, @Nullable String owner) {
    Reservations left = all;
    for (Reservation each : estimated) {
      if (!each.owner().equals(owner)) {
        left = left.without(each);
        left = endMillis <= start(each) ? left : left.with(reduced(each));
      }
    }
    return left;
  }

  /** Returns the ends on an instance that {@link #against} has counted on. */
  public List<Release> countedOn(String instance) {
    return counted.getOrDefault(instance, List.of());
  }

  /** The stored estimate is too late once a task has ended before its limit. */
  private long start(Reservation waiting) {
    return starts.computeIfAbsent(
        waiting.id(),
        _ ->
            Math.min(
                Objects.requireNonNull(waiting.estimate()).start().millis(),
                waiting.instances().stream()
                    .mapToLong(id -> whenFree(waiting, id))
                    .max()
                    .orElse(0)));
  }

  /** Behind another reservation, only the stored estimate tells. */
  private long whenFree(Reservation waiting, String id) {
    return hosts
        .apply(id)
        .filter(_ -> all.on(id).lower(waiting) == null)
        .map(host ->
            Release.whenFree(waiting.slotsOn(id), new FreeResources(host.instance), host.ends))
        .orElse(Overruns.NEVER);
  }

  private Reservation reduced(Reservation whole) {
    return reduced.computeIfAbsent(whole.id(), _ -> whole.withSlots(reducedSlots(whole)));
  }

  private List<Slot> reducedSlots(Reservation whole) {
    List<Slot> slots = new ArrayList<>();
    int endsMax = ENDS_MAX;
    for (String id : whole.instances()) {
      List<Release> ends = endsWithSurplus(whole, id, endsMax);
      counted.put(id, ends);
      endsMax -= ends.size();
      Resources coming = sum(ends);
      for (Slot slot : whole.slotsOn(id)) {
        Resources rest = slot.amount().above(coming);
        coming = coming.above(slot.amount());
        slots.add(
            new Slot(id, rest.cpu(), rest.memory(), slot.ports(), slot.gpus(), slot.gpuMilli()));
      }
    }
    return slots;
  }

  /** Two reservations on one instance would count on the same ends, so they count on none. */
  private List<Release> endsWithSurplus(Reservation whole, String id, int most) {
    Host host = all.on(id).size() == 1 ? hosts.apply(id).orElse(null) : null;
    if (host == null) {
      return List.of();
    }
    List<Release> ends =
        host.ends.stream().filter(each -> each.millis() <= start(whole)).limit(most).toList();
    Resources surplus =
        whole.slotsOn(id).stream().map(Slot::amount).reduce(sum(ends), Resources::minus);
    Free free = host.instance.free();
    return (free.cpu() > 0 && free.cpu() + surplus.cpu() > 0)
            || (free.memory() > 0 && free.memory() + surplus.memory() > 0)
        ? ends
        : List.of();
  }

  private static Resources sum(List<Release> ends) {
    return ends.stream().map(each -> each.slot().amount()).reduce(Resources.NONE, Resources::plus);
  }
}
