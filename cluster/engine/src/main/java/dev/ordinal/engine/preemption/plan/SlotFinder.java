package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.waiting.Objection;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Runs the searches of one plan, unless an equal one has just failed. */
final class SlotFinder {

  /** A close look at an instance takes as long as passing over this many. */
  private static final int LOOK_WEIGHT = 20;

  private final ClusterSnapshot snapshot;
  private final SchedulerChoice choice;
  private final FailedSearches failed;
  private final BooleanSupplier trustsFailures;
  private List<Objection> objections = List.of();

  /** Lists the slots that a search has found, and the allocations that still use them. */
  record Result(List<Slot> slots, List<Allocation> leaving) {}

  /**
   * @param trustsFailures whether a remembered failure holds for this owner
   */
  SlotFinder(
      ClusterSnapshot snapshot,
      SchedulerChoice choice,
      FailedSearches failed,
      BooleanSupplier trustsFailures) {
    this.snapshot = snapshot;
    this.choice = choice;
    this.failed = failed;
    this.trustsFailures = trustsFailures;
  }

  /** Returns why the last preemption left tasks without capacity. */
  List<Objection> objections() {
    return objections;
  }

  /** Searches for victims, if the tasks may preempt. */
  Optional<Result> preempt(PendingTasks wanted, Reservations respected, Headroom headroom) {
    if (wanted.options().scope() == PreemptionOptions.Scope.NONE) {
      return Optional.empty();
    } else if (wanted.history() == PendingTasks.History.FAILING) {
      objections = List.of(new Objection(Objection.Rule.FAILING));
      return Optional.empty();
    }
    return search(
        new SearchSpace(wanted, snapshot, respected, SearchSpace.Mode.PREEMPT, choice), headroom);
  }

  /** Searches for capacity that only waiting reservations of a lower rank keep. */
  Optional<Result> pass(PendingTasks wanted, Reservations respected) {
    List<String> lower =
        snapshot
            .reservations()
            .waitingBelow(wanted.entitlement())
            .flatMap(each -> each.instances().stream())
            .distinct()
            .toList();
    if (lower.isEmpty()) {
      return Optional.empty();
    }
    SearchSpace space = new SearchSpace(wanted, snapshot, respected, SearchSpace.Mode.PASS, choice);
    Headroom any = Headroom.unlimited(wanted);
    return wanted.least() > 1 ? search(space, any) : among(hosts(lower), space, any);
  }

  /** Searches for tasks to wait for. */
  Optional<Result> await(PendingTasks wanted, Reservations respected, SearchSpace.Mode mode) {
    return search(
        new SearchSpace(wanted, snapshot, respected, mode, choice), Headroom.unlimited(wanted));
  }

  private Optional<Result> search(SearchSpace space, Headroom headroom) {
    PendingTasks wanted = space.pending();
    if (failed.has(wanted, space.mode(), snapshot.now()) && trustsFailures.getAsBoolean()) {
      return Optional.empty();
    }
    List<InstanceAllocations> hosts =
        wanted.instances().isEmpty()
            ? snapshot.instances()
            : hosts(wanted.instances().elementSet());
    Optional<Result> found = among(hosts, space, headroom.afterStops(snapshot));
    if (found.isEmpty()) {
      boolean isSpecific =
          space.isSpecific() || !snapshot.reservations().of(wanted.owner()).isEmpty();
      failed.add(
          isSpecific ? wanted : wanted.anonymous(),
          space.mode(),
          hosts.size() + LOOK_WEIGHT * space.looks());
    }
    return found;
  }

  /** If a gang's choice declines the cheapest slots, it chooses among all that could be cleared. */
  private Optional<Result> among(
      List<InstanceAllocations> hosts, SearchSpace space, Headroom headroom) {
    VictimSearch search = new VictimSearch(space, headroom);
    Optional<Selection> found =
        search.among(hosts).map(cheapest -> withoutChain(cheapest, hosts, space, headroom));
    if (found.isPresent() && isDeclined(space, found.get())) {
      List<String> places =
          choice
              .gangChoice()
              .orElseThrow()
              .apply(hosts.stream().filter(space::mayFit).map(search::cleared).toList());
      found =
          new VictimSearch(space.on(places), headroom)
              .among(hosts(new TreeSet<>(places)))
              .filter(chosen -> !isDeclined(space, chosen));
    }
    if (space.mode() == SearchSpace.Mode.PREEMPT) {
      boolean isServed = found.filter(each -> each.tasks() == space.pending().count()).isPresent();
      objections = isServed ? List.of() : search.objections();
    }
    return found.map(chosen -> new Result(space.slots(chosen), chosen.leaving()));
  }

  /**
   * Returns the end of the chain of preemptions that the selection would begin, if that is enough.
   */
  private static Selection withoutChain(
      Selection chosen, List<InstanceAllocations> hosts, SearchSpace space, Headroom headroom) {
    PreemptionChain chain = new PreemptionChain(space);
    if (!chain.mayFollow(chosen)) {
      return chosen;
    }

    return new VictimSearch(space.sparingOwnShare(), headroom)
        .among(hosts)
        .filter(other -> chain.leadsTo(chosen, other))
        .orElse(chosen);
  }

  private boolean isDeclined(SearchSpace space, Selection chosen) {
    return choice
        .gangChoice()
        .filter(gang ->
            gang.apply(chosen.slots().keySet().stream().map(id -> space.left(id, chosen)).toList())
                .isEmpty())
        .isPresent();
  }

  private List<InstanceAllocations> hosts(Collection<String> ids) {
    return ids.stream().flatMap(id -> snapshot.instance(id).stream()).toList();
  }
}
