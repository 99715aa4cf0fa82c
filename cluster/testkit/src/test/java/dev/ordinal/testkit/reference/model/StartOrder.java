package dev.ordinal.testkit.reference.model;

import dev.ordinal.testkit.reference.model.Terms.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The promises about who gets capacity: none stays idle, and all schedulers keep one order. */
final class StartOrder {
  /** A service keeps the capacity of an ended task for this long. */
  private static final long REPLACEMENT = 125_000;

  private final Reference model;

  /**
   * Holds the work that waited when the cluster last came to rest, and has started nothing since.
   */
  private final Set<Work> waited = new LinkedHashSet<>();

  /** Holds the starts since then, with the load of each share before them. */
  private final Map<Attempt, Map<String, Double>> starts = new LinkedHashMap<>();

  private final Map<Work, Long> replacingUntil = new HashMap<>();

  /** Holds the waiting work that has outlasted the patience, and so may have a reservation. */
  private final Set<Work> overdue = new HashSet<>();

  /** Whether a suspended job has ended since then, whose capacity is kept for its successor. */
  private boolean hadSuspension;

  private int exits;
  private int comparisons;

  StartOrder(Reference model) {
    this.model = model;
  }

  int comparisons() {
    return comparisons;
  }

  void forget() {
    waited.clear();
  }

  void started(Attempt attempt) {
    Map<String, Double> loads = new HashMap<>();
    model.attempts.values().stream()
        .map(each -> each.work.terms.share())
        .forEach(share ->
            loads.put(
                share,
                (double) model.used(each -> each.work.terms.share().equals(share))
                    / model.settings.weights.getOrDefault(share, 1)));
    starts.put(attempt, loads);
    waited.remove(attempt.work);
  }

  void exited(Attempt attempt) {
    exits++;
    hadSuspension |= attempt.isToldToStop && attempt.work.hasCustomScheduler;
    if (attempt.work.is(Kind.SERVICE)) {
      replacingUntil.put(attempt.work, model.now() + REPLACEMENT);
    }
  }

  void atRest() {
    replacingUntil.values().removeIf(until -> until < model.now() && starts.isEmpty());
    model.work.values().stream().filter(this::isOverdue).forEach(overdue::add);
    List<Work> waiting = model.open().filter(this::waitsForRoom).toList();
    for (Work each : waiting) {
      Reference.require(!fits(each) || mayBeKeptOut(each), "%s waits although it has room", each);
      if (waited.contains(each)) {
        starts.forEach((start, loads) -> compare(start.work, each, loads));
      }
    }
    model.progress.atRest(waiting);
    starts.clear();
    exits = 0;
    hadSuspension = false;
    waited.clear();
    waited.addAll(waiting);
  }

  private boolean isOverdue(Work work) {
    return model.now() - work.submittedAt >= model.settings.patience;
  }

  /** Returns whether nothing but capacity and other work can keep this work from starting. */
  private boolean waitsForRoom(Work work) {
    Terms terms = work.terms;
    return terms.cluster().equals("default")
        && model.isServed(terms.kind())
        && (!work.hasCustomScheduler
            || work.policy == JobOrder.SHORTEST
            || work.policy == JobOrder.FILLING)
        && work.waiting(Known.YES) > 0
        && work.pausedUntil < model.now()
        && (model.settings.hasBackfill || !work.is(Kind.JOB));
  }

  private boolean fits(Work work) {
    return model.fitsBeside(work, _ -> true);
  }

  /**
   * Only work that does not fit keeps capacity idle, and without preemption not from a higher rank.
   */
  private boolean mayBeKeptOut(Work work) {
    return !replacingUntil.isEmpty()
        || awaitsVictim()
        || model
            .open()
            .anyMatch(other ->
                other.waiting(Known.MAYBE) > 0
                    && !fits(other)
                    && (model.settings.preempts
                        || (mayHaveReserved(other)
                            && other.terms.precedence() >= work.terms.precedence())));
  }

  /** Work reserves before the patience is over only to pass the reservation of a lower rank. */
  private boolean mayHaveReserved(Work work) {
    return overdue.contains(work)
        || model
            .open()
            .filter(other -> overdue.contains(other) && other.waiting(Known.MAYBE) > 0)
            .anyMatch(other -> other.terms.precedence() < work.terms.precedence());
  }

  /**
   * Work that has preempted, or succeeds a suspended job, keeps its capacity until its victims have
   * ended.
   */
  private boolean awaitsVictim() {
    return model.attempts.values().stream()
        .anyMatch(
            each -> each.isToldToStop && (model.settings.preempts || each.work.hasCustomScheduler));
  }

  private void compare(Work started, Work passed, Map<String, Double> loads) {
    Terms first = started.terms;
    Terms other = passed.terms;
    boolean couldUseTheRoom =
        other.together() == 1
            && other.cores() <= first.cores()
            && (other.share().equals(first.share())
                || !model.settings.ceilings.containsKey(other.share()));
    if (!couldUseTheRoom
        || started.sharesPolicyWith(passed)
        || (hadSuspension && started.hasCustomScheduler)
        || model.settings.preempts
        || replacingUntil.containsKey(started)
        || first.limitSeconds() > 0) {
      return;
    }

    comparisons += first.kind() == other.kind() ? 0 : 1;
    Reference.require(
        first.precedence() >= other.precedence(),
        "%s passes %s, which has a higher precedence",
        started,
        passed);
    if (first.precedence() > other.precedence()
        || overdue.contains(started)
        || started.hasCustomScheduler
        || starts.size() > 1
        || exits > 1) {
      return;
    }

    if (!first.share().equals(other.share())) {
      boolean isFair =
          loads.getOrDefault(first.share(), 0.0) <= loads.getOrDefault(other.share(), 0.0);
      Reference.require(
          isFair || model.settings.countsPastUse,
          "%s passes %s, whose share has less for its weight",
          started,
          passed);
    } else if (!passed.is(Kind.SERVICE) && !passed.is(Kind.WISH) && passed.schedule == null) {
      Reference.require(
          started.submittedAt <= passed.submittedAt, "%s passes the older %s", started, passed);
    }
  }
}
