package dev.ordinal.manager.reservation;

import com.google.common.collect.Streams;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Indexes the reservations of a cluster. It is immutable. Its sets have the {@link
 * Reservation#ORDER}.
 */
public final class Reservations {
  private static final TreePSet<Reservation> EMPTY = TreePSet.empty(Reservation.ORDER);

  public static final Reservations NONE =
      new Reservations(EMPTY, TreePMap.empty(), TreePMap.empty());

  private final TreePSet<Reservation> all;
  private final TreePMap<String, TreePSet<Reservation>> byInstance;
  private final TreePMap<String, TreePSet<Reservation>> byOwner;

  private Reservations(
      TreePSet<Reservation> all,
      TreePMap<String, TreePSet<Reservation>> byInstance,
      TreePMap<String, TreePSet<Reservation>> byOwner) {
    this.all = all;
    this.byInstance = byInstance;
    this.byOwner = byOwner;
  }

  public Reservations with(Reservation added) {
    return changed(added, set -> set.plus(added));
  }

  public Reservations without(Reservation removed) {
    return changed(removed, set -> set.minus(removed));
  }

  private Reservations changed(Reservation one, UnaryOperator<TreePSet<Reservation>> change) {
    return new Reservations(
        change.apply(all),
        changed(byInstance, one.instances(), change),
        changed(byOwner, List.of(one.owner()), change));
  }

  private static TreePMap<String, TreePSet<Reservation>> changed(
      TreePMap<String, TreePSet<Reservation>> index,
      List<String> keys,
      UnaryOperator<TreePSet<Reservation>> change) {
    TreePMap<String, TreePSet<Reservation>> after = index;
    for (String key : keys) {
      TreePSet<Reservation> set = change.apply(after.getOrDefault(key, EMPTY));
      after = set.isEmpty() ? after.minus(key) : after.plus(key, set);
    }
    return after;
  }

  public NavigableSet<Reservation> all() {
    return all;
  }

  public NavigableSet<Reservation> on(String instance) {
    return byInstance.getOrDefault(instance, EMPTY);
  }

  /** Returns the reservations of an owner. Null has none. */
  public NavigableSet<Reservation> of(@Nullable String owner) {
    return owner == null ? EMPTY : byOwner.getOrDefault(owner, EMPTY);
  }

  /** Returns the owners whose names begin with {@code prefix}. */
  public List<String> owners(String prefix) {
    return byOwner.tailMap(prefix, true).keySet().stream()
        .takeWhile(owner -> owner.startsWith(prefix))
        .toList();
  }

  /** Returns the waiting reservations, the last first. */
  public Stream<Reservation> waiting() {
    return all.descendingSet().stream().takeWhile(Reservation::waits);
  }

  /** Returns the waiting reservations with a lower rank than {@code who}. */
  public Stream<Reservation> waitingBelow(Entitlement who) {
    return waiting().takeWhile(each -> who.outranks(each.entitlement()));
  }

  /** Returns the waiting reservations whose start is known. */
  public List<Reservation> estimated() {
    return all.isEmpty() ? List.of() : waiting().filter(each -> each.estimate() != null).toList();
  }

  /** Returns the instance with its reserved resources counted as taken. */
  public Instance masked(Instance instance) {
    return on(instance.id()).isEmpty() ? instance : leftFor(instance, _ -> false);
  }

  /**
   * Returns the instance as the owner of the {@code own} reservations can use it. What goes to
   * other reservations counts as taken.
   */
  public Instance leftFor(Instance instance, Predicate<Reservation> own) {
    FreeResources left = new FreeResources(instance);
    FreeResources usable = new FreeResources(instance);
    for (Reservation each : on(instance.id())) {
      for (Slot slot : each.slotsOn(instance.id())) {
        List<Slot> granted = left.freePartsOf(slot);
        granted.forEach(left::take);
        if (!own.test(each)) {
          granted.forEach(usable::take);
        }
      }
    }
    return usable.instance();
  }

  /**
   * Returns what a launch must leave below the ceiling of its share, for the reservations that come
   * before it.
   */
  public Resources promisedBefore(Entitlement who, @Nullable String owner) {
    return all.stream()
        .takeWhile(each -> !each.owner().equals(owner))
        .filter(each -> each.entitlement().share().equals(who.share()))
        .filter(each -> each.binds(who))
        .map(Reservation::amount)
        .reduce(Resources.NONE, Resources::plus);
  }

  /** Counts the instances on which others than {@code owner} have reservations. */
  public int instancesOfOthers(@Nullable String owner) {
    return (int)
        byInstance.values().stream()
            .filter(some -> some.stream().anyMatch(each -> !each.owner().equals(owner)))
            .count();
  }

  /** Returns whether they differ from earlier ones in nothing but their expiries. */
  public boolean renew(Reservations earlier) {
    return all.size() == earlier.all.size()
        && Streams.zip(all.stream(), earlier.all.stream(), Reservation::renews).allMatch(is -> is);
  }
}
