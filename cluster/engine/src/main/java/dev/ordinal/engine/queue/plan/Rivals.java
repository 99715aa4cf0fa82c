package dev.ordinal.engine.queue.plan;

import com.google.common.collect.Iterators;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Sets;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rivals are the waiting work of other queues. A scheduler leaves them the free capacity that they
 * come first for. It finds that capacity by placing their tasks on its own copy of the cluster, and
 * writes nothing. An object serves one view, and one thread.
 */
public final class Rivals {
  /** Work waits if more tasks than these are ahead of it and have capacity. */
  private static final int TASKS_MAX = 256;

  private final ClusterView view;

  /** Holds the work that can start, by scheduler. In a full cluster there is mostly none. */
  private final Map<String, List<Rival>> startable = new HashMap<>();

  /** Shows the launches of the asking scheduler that the view lacks. */
  public interface Launches {
    Launches NONE =
        new Launches() {
          @Override
          public Instance addedTo(Instance instance) {
            return instance;
          }

          @Override
          public Resources ofShare(String share) {
            return Resources.NONE;
          }

          @Override
          public boolean haveUsed(Reservation reservation, String instance) {
            return false;
          }
        };

    Instance addedTo(Instance instance);

    Resources ofShare(String share);

    /** Returns whether a launch has taken the place of this reservation on the instance. */
    boolean haveUsed(Reservation reservation, String instance);
  }

  /** Holds the work of a rival, and the IDs of the instances that may have capacity for it. */
  private record Rival(WaitingWork work, Set<String> instances) {}

  public Rivals(ClusterView view) {
    this.view = view;
  }

  /** Returns whether any scheduler has waiting work. */
  public boolean exist() {
    return !view.heads().schedulers().isEmpty();
  }

  private Stream<String> schedulers(WaitingWork own) {
    return view.heads().schedulers().stream().filter(name -> !own.isOrderedBy(name));
  }

  /** Returns the rivals that reserve before this work, whether they have capacity or not. */
  Stream<WaitingWork> aheadOf(WaitingWork own) {
    QueueOrder order = new QueueOrder(view, Launches.NONE::ofShare);
    return schedulers(own)
        .map(view.heads()::of)
        .filter(QueueHead::reserves)
        .flatMap(head -> head.work().stream())
        .filter(each -> !own.isPeerOf(each) && order.isAhead(each, own));
  }

  /**
   * Returns what rivals take before the next start of this work; null: nothing that it could use.
   */
  public @Nullable RivalStarts startsBefore(WaitingWork own, Launches launches) {
    List<Rival> rivals = competitors(own, launches);
    return rivals.isEmpty() ? null : new Trial(launches).runUntil(own, rivals, List.of());
  }

  /**
   * Does the same for a scheduler that may start this work before its own work of a higher rank.
   * That work would take the capacity which was left to rivals, so it is left capacity too.
   */
  public @Nullable RivalStarts startsBeforeInAnyOrder(WaitingWork own, Launches launches) {
    List<Rival> rivals = competitors(own, launches);
    if (rivals.isEmpty()) {
      return null;
    }

    List<Rival> passing =
        view.heads().schedulers().stream()
            .filter(own::isOrderedBy)
            .flatMap(name -> startable.computeIfAbsent(name, this::startable).stream())
            .filter(each -> each.work.entitlement().outranks(own.entitlement()))
            .toList();
    return new Trial(launches).runUntil(own, rivals, passing);
  }

  private List<Rival> competitors(WaitingWork own, Launches launches) {
    if (!exist()) {
      return List.of();
    }

    return schedulers(own)
        .filter(name -> !view.heads().of(name).isOutrankedBy(own.entitlement()))
        .flatMap(name -> startable.computeIfAbsent(name, this::startable).stream())
        .filter(each ->
            !own.isPeerOf(each.work) && !own.entitlement().outranks(each.work.entitlement()))
        .filter(each -> competes(each, own, launches))
        .toList();
  }

  /** Returns whether both want the same instance, or cannot both stay below their ceiling. */
  private boolean competes(Rival rival, WaitingWork own, Launches launches) {
    Resources wanted = Resources.of(rival.work.shape().need()).times(rival.work.tasks());
    return rival.instances.stream()
            .flatMap(id -> view.unreserved(id).stream())
            .anyMatch(own.shape()::fits)
        || (rival.work.share().equals(own.share())
            && view.refusal(own, wanted.plus(launches.ofShare(own.share()))).isPresent());
  }

  private List<Rival> startable(String scheduler) {
    QueueHead head = view.heads().of(scheduler);
    Set<String> reserved = new TreeSet<>();
    view.reservations().waiting().forEach(each -> reserved.addAll(each.instances()));
    List<Rival> withRoom = new ArrayList<>();
    List<WaitingWork> blocked = new ArrayList<>();
    for (WaitingWork work : head.work()) {
      Rival rival = new Rival(work, Sets.union(view.heads().fitting(work.shape()), reserved));
      if (new Trial(Launches.NONE).start(rival)) {
        withRoom.add(rival);
      } else if (!head.backfill()) {
        blocked.add(work);
      }
    }
    blocked.forEach(first -> withRoom.removeIf(each -> holdsUp(first, each.work)));
    if (withRoom.isEmpty()) {
      view.heads().foundBlocked(scheduler);
    }
    return withRoom;
  }

  /**
   * Without backfill, blocked work holds up all behind it. At a ceiling, that is only its share.
   */
  private boolean holdsUp(WaitingWork blocked, WaitingWork other) {
    return new QueueOrder(view, Launches.NONE::ofShare).isAhead(blocked, other)
        && (blocked.share().equals(other.share())
            || view.refusal(blocked, Resources.NONE).isEmpty());
  }

  /** A trial places the tasks of rivals, each on the first instance that has capacity. */
  private final class Trial {
    private final Launches launches;
    private final List<Slot> slots = new ArrayList<>();
    private final Map<String, Resources> taken = new HashMap<>();

    /**
     * Holds the instances by ID, with the tasks so far, and with their reserved capacity as free.
     */
    private final Map<String, Optional<Instance>> instances = new HashMap<>();

    /** Holds the instances that each owner has not filled yet. */
    private final Map<String, PeekingIterator<String>> untried = new HashMap<>();

    Trial(Launches launches) {
      this.launches = launches;
    }

    /** The {@code passing} work of the same scheduler counts only if a rival starts. */
    @Nullable RivalStarts runUntil(WaitingWork own, List<Rival> rivals, List<Rival> passing) {
      List<WaitingWork> started = startAhead(own, rivals);
      if (started.isEmpty()) {
        return null;
      }

      var _ = startAhead(own, passing);
      boolean takesAll =
          slots.size() >= TASKS_MAX || view.refusal(own, planned(own.share())).isPresent();
      return new RivalStarts(started, slots, takesAll);
    }

    /**
     * Places the rivals while they come before this work, and returns those that found capacity.
     */
    private List<WaitingWork> startAhead(WaitingWork own, List<Rival> rivals) {
      QueueOrder order = new QueueOrder(view, this::planned);
      List<Rival> open = new ArrayList<>(rivals);
      Multiset<WaitingWork> started = LinkedHashMultiset.create();
      while (slots.size() < TASKS_MAX) {
        open.removeIf(each ->
            started.count(each.work) >= each.work.tasks() || !order.isAhead(each.work, own));
        if (open.isEmpty()) {
          break;
        }

        Rival next = Collections.min(open, Comparator.comparing(Rival::work, order));
        if (start(next)) {
          started.add(next.work, next.work.shape().together());
        } else {
          open.removeIf(each -> each.work.equals(next.work));
        }
      }
      return List.copyOf(started.elementSet());
    }

    private Resources planned(String share) {
      return launches.ofShare(share).plus(taken.getOrDefault(share, Resources.NONE));
    }

    /** Places the next task of a rival, or all of its gang. Returns whether it can start. */
    boolean start(Rival rival) {
      Shape shape = rival.work.shape();
      List<String> places = shape.together() == 1 ? firstFit(rival) : gangPlaces(rival);
      if (places.isEmpty() || view.refusal(rival.work, planned(shape.share())).isPresent()) {
        return false;
      }

      for (String id : places) {
        List<String> gpus = usable(id, rival.work).orElseThrow().free().gpusFor(shape.need().gpu());
        slots.add(Slot.of(id, shape.need(), gpus));
        instances.put(
            id, instance(id).map(each -> each.with(shape.need(), shape.rules().group(), gpus)));
        taken.merge(shape.share(), Resources.of(shape.need()), Resources::plus);
      }
      return true;
    }

    private List<String> firstFit(Rival rival) {
      PeekingIterator<String> rest =
          untried.computeIfAbsent(
              rival.work.owner(), _ -> Iterators.peekingIterator(rival.instances.iterator()));
      while (rest.hasNext()
          && usable(rest.peek(), rival.work).filter(rival.work.shape()::fits).isEmpty()) {
        rest.next();
      }
      return rest.hasNext() ? List.of(rest.peek()) : List.of();
    }

    private List<String> gangPlaces(Rival rival) {
      Shape shape = rival.work.shape();
      List<Instance> hosts =
          rival.instances.stream()
              .flatMap(id -> usable(id, rival.work).stream())
              .filter(shape::fits)
              .toList();
      return shape.gang().firstFit(hosts);
    }

    /** Work uses its own waiting reservations, and passes those of a lower rank. */
    private Optional<Instance> usable(String id, WaitingWork work) {
      if (view.reservations().on(id).isEmpty()) {
        return instance(id);
      }

      Reservations respected =
          view.backfill().against(work.shape().endMillis(view.now()), work.owner());
      Predicate<Reservation> isOpen =
          each ->
              each.waits()
                  && (each.owner().equals(work.owner())
                      || work.entitlement().outranks(each.entitlement()));
      Predicate<Reservation> isUsed = each -> launches.haveUsed(each, id);
      return instance(id).map(each -> respected.leftFor(each, isOpen.or(isUsed)));
    }

    private Optional<Instance> instance(String id) {
      return instances.computeIfAbsent(id, _ -> view.unreserved(id).map(launches::addedTo));
    }
  }

  /** Notes that work would fit but for these starts, and returns why it waits. */
  public WaitReason waitFor(RivalStarts starts) {
    starts.work().forEach(view.heads()::waitedFor);
    return WaitReason.Behind.owner(starts.work().getFirst().owner());
  }
}
