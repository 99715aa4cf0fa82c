package dev.ordinal.engine.provisioning;

import dev.ordinal.engine.planning.EmptyCluster;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Offers waiting units to the engine, in the order of their queue. A long queue has few shapes, so
 * most of it is not planned. An object makes one pass on one catalog.
 */
public final class QueuePass {
  private final Catalog seen;
  private final String cluster;
  private final EmptyCluster empty;
  private final Reservations reservations;
  private final Set<String> holders;
  private final Function<WorkItem, Optional<ItemResult>> engine;
  private final Map<WaitingUnit.Shape, Blocked> withoutRoom = new HashMap<>();
  private final Map<WaitingUnit.Shape, WaitReason> reasons = new HashMap<>();
  private final Map<WaitingUnit.Shape, Optional<WaitReason>> hopeless = new HashMap<>();
  private final List<Blocked> blocked = new ArrayList<>();
  private final List<Invalid> invalid = new ArrayList<>();
  private int offered;

  /**
   * A unit that has no place.
   *
   * @param why may be about another unit of its shape
   * @param placeable how many of its tasks have room
   */
  public record Blocked(WaitingUnit unit, NoPlace why, int placeable) {}

  /** A unit that can never start. */
  public record Invalid(WaitingUnit unit, WaitReason why) {}

  /**
   * Prepares a pass.
   *
   * @param engine plans an item, and returns nothing if it has a place
   */
  public QueuePass(Catalog seen, String cluster, Function<WorkItem, Optional<ItemResult>> engine) {
    this.seen = seen;
    this.cluster = cluster;
    this.empty = new EmptyCluster(seen, cluster);
    this.reservations = ReservationRows.in(seen, cluster);
    this.holders =
        reservations.owners(WaitingUnit.OWNER_PREFIX).stream()
            .map(owner -> owner.substring(WaitingUnit.OWNER_PREFIX.length()))
            .collect(Collectors.toSet());
    this.engine = engine;
  }

  /**
   * Gives turns until {@code tasksMax} tasks have a place.
   *
   * @param units the oldest first
   */
  public void run(List<WaitingUnit> units, int tasksMax) {
    QueueOrder order = new QueueOrder(seen, cluster, units, empty);
    while (!order.isDone() && offered < tasksMax) {
      order.next(this::offer);
    }
  }

  /** Returns what the unit takes from the cluster. */
  private Resources offer(WaitingUnit unit) {
    Blocked known = withoutRoom.get(unit.shape());
    if (known != null && !holders.contains(unit.name())) {
      blocked.add(new Blocked(unit, known.why(), known.placeable()));
      return Resources.NONE;
    }
    WorkItem item;
    try {
      item = unit.item(seen);
    } catch (EcsException notValid) {
      return reject(unit, notValid);
    }
    try {
      return plan(unit, item);
    } catch (ItemTooLargeException tooLarge) {
      return reject(unit, tooLarge);
    }
  }

  private Resources plan(WaitingUnit unit, WorkItem item) {
    Optional<ItemResult> result = engine.apply(item);
    if (result.orElse(null) instanceof ItemResult.Blocked(_, _, NoPlace why)) {
      blocked.add(new Blocked(unit, why, item.tasks().indexOf(why.task())));
      withoutRoom.put(unit.shape(), blocked.getLast());
      return Resources.NONE;
    }
    // An obsolete unit counts too, because another manager has most likely started it.
    offered += item.tasks().size();
    return Resources.of(Needs.of(item.tasks().getFirst().template().definition()))
        .times(item.tasks().size());
  }

  private Resources reject(WaitingUnit unit, RuntimeException why) {
    invalid.add(new Invalid(unit, new WaitReason.Invalid(String.valueOf(why.getMessage()))));
    return Resources.NONE;
  }

  /** Returns the units without a place, in the order of the queue. */
  public List<Blocked> blocked() {
    return List.copyOf(blocked);
  }

  public List<Invalid> invalid() {
    return List.copyOf(invalid);
  }

  /** Returns why the unit would not fit even if nothing else ran. */
  public Optional<WaitReason> neverFits(Blocked one) {
    NoPlace why = one.why();
    return hopeless.computeIfAbsent(
        one.unit().shape(),
        shape -> empty.whyNot(why.need(), why.task().template().rules(), shape.count()));
  }

  /** Returns why the unit waits. It looks at every instance, once for each shape. */
  public WaitReason reason(Blocked one) {
    WaitReason why = reasons.computeIfAbsent(one.unit().shape(), _ -> examine(one));
    return why instanceof WaitReason.NoPlace none
        ? none.withReserved(reservations.instancesOfOthers(one.unit().owner()))
        : why;
  }

  private WaitReason examine(Blocked one) {
    NoPlace why = one.why();
    WaitReason refusal = why.refusal();
    return refusal != null
        ? refusal
        : neverFits(one)
            .orElseGet(() -> why.reason().forGang(one.placeable(), one.unit().rows().size()));
  }
}
