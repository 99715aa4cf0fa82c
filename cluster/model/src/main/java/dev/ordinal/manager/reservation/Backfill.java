package dev.ordinal.manager.reservation;

import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which reserved room a task with a time limit may use. It may use all room of a
 * reservation that starts after its end. Otherwise it may use the CPU and memory that other tasks
 * will make up for by that start. For one thread.
 */
public final class Backfill {

  /** One pass of a scheduler tries to backfill so many jobs or wishes. */
  public static final int TRIES_MAX = 1_000;

  /** A reservation counts on so many ends. A launch guards each, so this bounds its size. */
  private static final int ENDS_MAX = 64;

  private final Reservations all;
  private final List<Reservation> estimated;
  private final Function<String, Optional<Host>> hosts;
  private final Map<String, List<End>> counted = new HashMap<>();
  private final Map<String, Reservation> reduced = new HashMap<>();

  /** A running task frees this amount at this time. */
  public record End(String task, Resources amount, long millis) {}

  /**
   * Describes an instance.
   *
   * @param instance with its reserved room as free
   * @param ends of its tasks with time limits, the largest first
   */
  public record Host(Instance instance, List<End> ends) {}

  public Backfill(Reservations all, Function<String, Optional<Host>> hosts) {
    this.all = all;
    this.estimated = all.estimated();
    this.hosts = hosts;
  }

  /** Returns whether no reservation lends any room. */
  public boolean isEmpty() {
    return estimated.isEmpty();
  }

  public Reservations reservations() {
    return all;
  }

  /** Returns the instances that may have such room, with their reserved room as free. */
  public List<Instance> instances() {
    return estimated.stream()
        .flatMap(each -> each.instances().stream())
        .distinct()
        .flatMap(id -> hosts.apply(id).stream())
        .map(Host::instance)
        .toList();
  }

  /** Counts the reservations that start after an end. Tasks with equal counts get equal room. */
  public long startingAfter(long endMillis) {
    return estimated.stream().filter(each -> each.startsAfter(endMillis)).count();
  }

  /**
   * Returns the reservations that a task must respect.
   *
   * @param endMillis as from {@link Overruns#endMillis}
   * @param owner its reservations stay as they are
   */
  public Reservations against(long endMillis, @Nullable String owner) {
    Reservations left = all;
    for (Reservation each : estimated) {
      if (endMillis != Overruns.NEVER && !each.owner().equals(owner)) {
        left = left.without(each);
        left = each.startsAfter(endMillis) ? left : left.with(reduced(each));
      }
    }
    return left;
  }

  /** Returns the ends on an instance that {@link #against} has counted on. */
  public List<End> countedOn(String instance) {
    return counted.getOrDefault(instance, List.of());
  }

  private Reservation reduced(Reservation whole) {
    return reduced.computeIfAbsent(whole.id(), _ -> whole.withSlots(reducedSlots(whole)));
  }

  private List<Slot> reducedSlots(Reservation whole) {
    List<Slot> slots = new ArrayList<>();
    int endsMax = ENDS_MAX;
    for (String id : whole.instances()) {
      List<End> ends = endsWithSurplus(whole, id, endsMax);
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
  private List<End> endsWithSurplus(Reservation whole, String id, int most) {
    Host host = all.on(id).size() == 1 ? hosts.apply(id).orElse(null) : null;
    if (host == null) {
      return List.of();
    }
    List<End> ends =
        host.ends.stream().filter(each -> whole.startsAfter(each.millis)).limit(most).toList();
    Resources surplus =
        whole.slotsOn(id).stream().map(Slot::amount).reduce(sum(ends), Resources::minus);
    Free free = host.instance.free();
    return (free.cpu() > 0 && free.cpu() + surplus.cpu() > 0)
            || (free.memory() > 0 && free.memory() + surplus.memory() > 0)
        ? ends
        : List.of();
  }

  private static Resources sum(List<End> ends) {
    return ends.stream().map(End::amount).reduce(Resources.NONE, Resources::plus);
  }
}
