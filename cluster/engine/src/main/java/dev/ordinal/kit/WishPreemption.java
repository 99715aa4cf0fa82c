package dev.ordinal.kit;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.Reservation;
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
import org.jspecify.annotations.Nullable;

/**
 * Asks for preemption for the wishes of a policy that fit nowhere. Any of them may preempt. Only
 * the first waits with a reservation, so the policy's order holds.
 */
final class WishPreemption {
  /** One pass makes at most so many requests for each precedence and share. */
  private static final int REQUESTS_MAX = 100;

  private final Engine engine;
  private final Scheduler.Identity self;
  private final Preemption preemption;
  private final List<Wish.Run> blocked = new ArrayList<>();
  private final Map<Terms, Integer> counts = new HashMap<>();

  /** These wishes had reservations when the pass began. */
  private final Set<String> holders = new TreeSet<>();

  /** Holds the time since which each blocked wish has waited. */
  private Map<String, Long> sinceMillis = Map.of();

  private record Terms(@Nullable String precedence, @Nullable String share) {}

  WishPreemption(Engine engine, Scheduler.Identity self) {
    this.engine = engine;
    this.self = self;
    this.preemption = engine.preemption(self.cluster());
  }

  /** Returns the owner of a wish's reservations. */
  String owner(String wish) {
    return self.group() + "/" + wish;
  }

  /** Begins a pass, and releases the reservations of all wishes but the {@code open} ones. */
  void begin(List<Wish.Run> open, Shares shares) {
    blocked.clear();
    counts.clear();
    holders.clear();
    String prefix = owner("");
    preemption
        .reservations()
        .owners(prefix)
        .forEach(owner -> holders.add(owner.substring(prefix.length())));
    if (!holders.isEmpty()) {
      Set<String> gone = new TreeSet<>(holders);
      open.forEach(wish -> gone.remove(wish.name()));
      gone.stream().map(this::owner).filter(shares::has).forEach(preemption::release);
    }
  }

  boolean holds(Wish.Run wish) {
    return holders.contains(wish.name());
  }

  /** Notes a wish of which a task cannot start. */
  void lacksRoom(Wish.Run wish) {
    Map<String, String> tags = wish.spec().tags();
    Terms terms = new Terms(tags.get(Entitlement.PRECEDENCE_TAG), tags.get(Entitlement.SHARE_TAG));
    if (holds(wish) || counts.merge(terms, 1, Integer::sum) <= REQUESTS_MAX) {
      blocked.add(wish);
    }
  }

  /**
   * Ends a pass whose starts are committed. Returns whether anything has changed.
   *
   * @param requests gives nothing for a wish that is invalid or has all its tasks
   */
  boolean reserve(Function<Wish.Run, Optional<PreemptionRequest>> requests) {
    Map<String, Long> before = sinceMillis;
    long now = engine.clock().millis();
    sinceMillis = new HashMap<>();
    blocked.forEach(
        wish -> sinceMillis.put(owner(wish.name()), before.getOrDefault(owner(wish.name()), now)));
    // A wish that the policy puts before an old one is as urgent.
    PreemptionOptions options =
        preemption.options(sinceMillis.values().stream().reduce(now, Math::min));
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

  private List<PreemptionRequest> byRank(Function<Wish.Run, Optional<PreemptionRequest>> requests) {
    return blocked.stream()
        .flatMap(wish -> requests.apply(wish).stream())
        .sorted(
            Comparator.comparing(
                each -> each.template().entitlement(), Entitlement.BY_RANK.reversed()))
        .toList();
  }
}
