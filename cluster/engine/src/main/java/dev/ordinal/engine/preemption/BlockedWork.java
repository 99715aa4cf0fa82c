package dev.ordinal.engine.preemption;

import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides when the work of a queue reserves and preempts. Any work that fits nowhere may preempt.
 * Only the first of each precedence and share waits with a reservation, so the queue's order holds.
 *
 * <p>A scheduler keeps this object between its passes. For one thread.
 *
 * @param <T> one piece of work
 */
public final class BlockedWork<T> {
  /** One pass makes at most so many requests for each precedence and share. */
  private static final int REQUESTS_MAX = 100;

  private final Preemption preemption;
  private final String prefix;
  private final Function<T, String> names;
  private final List<T> blocked = new ArrayList<>();
  private final Map<Object, Integer> counts = new HashMap<>();

  /** The work with these names had reservations when the pass began. */
  private final Set<String> holders = new TreeSet<>();

  /**
   * Creates the rule for one queue.
   *
   * @param prefix the owner of a reservation is this text and the name of its work
   */
  public BlockedWork(Preemption preemption, String prefix, Function<T, String> names) {
    this.preemption = preemption;
    this.prefix = prefix;
    this.names = names;
  }

  /**
   * Begins a pass, and releases the reservations of all work but the {@code open} one.
   *
   * @param isOwn whether this copy of the scheduler should release those of an owner
   */
  public void begin(Reservations seen, List<T> open, Predicate<String> isOwn) {
    blocked.clear();
    counts.clear();
    holders.clear();
    seen.owners(prefix).forEach(owner -> holders.add(owner.substring(prefix.length())));
    if (!holders.isEmpty()) {
      Set<String> gone = new TreeSet<>(holders);
      open.forEach(work -> gone.remove(names.apply(work)));
      gone.stream().map(prefix::concat).filter(isOwn).forEach(preemption::release);
    }
  }

  public boolean holds(T work) {
    return holders.contains(names.apply(work));
  }

  /**
   * Notes work of which a task cannot start. Call it in the order of the queue.
   *
   * @param terms are equal for work of the same precedence and share
   */
  public void lacksRoom(T work, Object terms) {
    if (holds(work) || counts.merge(terms, 1, Integer::sum) <= REQUESTS_MAX) {
      blocked.add(work);
    }
  }

  /**
   * Ends a pass whose starts are committed. Returns whether anything has changed.
   *
   * @param sinceMillis gives the time since which each piece has waited
   * @param requests gives nothing for work that is invalid or has all its tasks
   */
  public boolean reserve(
      ToLongFunction<T> sinceMillis, Function<T, Optional<PreemptionRequest>> requests) {
    if (blocked.isEmpty()) {
      return false;
    }
    // Work that the queue puts before an old piece is as urgent.
    PreemptionOptions options =
        preemption.options(blocked.stream().mapToLong(sinceMillis).min().orElseThrow());
    if (options.scope() == PreemptionOptions.Scope.NONE
        && !options.waits()
        && preemption.reservations().all().isEmpty()) {
      return false;
    }
    boolean hasChanged = false;
    Set<Entitlement> served = new HashSet<>();
    for (PreemptionRequest request : byRank(requests)) {
      Entitlement who = request.template().entitlement();
      hasChanged |=
          served.contains(who)
              ? reserveBehind(request, options)
              : preemption.reserve(request, options);
      if (!waiting(request).isEmpty()) {
        served.add(who);
      }
    }
    return hasChanged;
  }

  private boolean reserveBehind(PreemptionRequest request, PreemptionOptions options) {
    List<Reservation> waiting = waiting(request);
    // One that has passed a lower reservation gets its room at once.
    if (preemption
        .reservations()
        .waitingBelow(request.template().entitlement())
        .findAny()
        .isEmpty()) {
      preemption.release(waiting);
    }
    return preemption.reserve(request, new PreemptionOptions(options.scope(), false));
  }

  private List<Reservation> waiting(PreemptionRequest request) {
    return preemption.reservations().of(request.owner()).stream()
        .filter(Reservation::waits)
        .toList();
  }

  private List<PreemptionRequest> byRank(Function<T, Optional<PreemptionRequest>> requests) {
    return blocked.stream()
        .flatMap(work -> requests.apply(work).stream())
        .sorted(
            Comparator.comparing(
                each -> each.template().entitlement(), Entitlement.BY_RANK.reversed()))
        .toList();
  }
}
