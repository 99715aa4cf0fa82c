package dev.ordinal.testkit.reference.model;

import dev.ordinal.testkit.reference.model.Terms.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The promises that work gets done. They count only the time in which the cluster is watched. */
public final class Progress {
  /** More time between two looks may have been skipped. */
  private static final long WATCHED_MAX = 11_000;

  /** A scheduler acts within this time, also if only the time has changed. */
  private static final long POLL = 30_000;

  /** Work that may preempt starts within this time. */
  private static final long PREEMPTION = 90_000;

  /** A reservation ends within this time, even if its scheduler is gone. */
  private static final long RESERVATION = 200_000;

  /**
   * Reserved capacity may move once, or be lent. So work outlasts this many generations of tasks.
   */
  private static final int GENERATIONS_MAX = 2;

  /** While nothing changes, each task is stopped at most so often. */
  private static final int STOPS_MAX = 4;

  private final Reference model;
  private final Map<Work, Long> mayPreemptSince = new HashMap<>();
  private final Map<Work, Long> reservedInVainSince = new HashMap<>();
  private final Map<Work, Integer> stops = new HashMap<>();

  /** Holds the groups whose failures may keep them from preempting. */
  private final Set<String> failed = new HashSet<>();

  private @Nullable Wait first;
  private long lookedAt;
  private long watched;

  /** The work that comes first waits for the tasks that run. */
  private static final class Wait {
    final Work work;
    List<Attempt> awaited = List.of();
    long since;
    int generations;

    Wait(Work work, long since) {
      this.work = work;
      this.since = since;
    }
  }

  Progress(Reference model) {
    this.model = model;
  }

  /** Notes that a user, an operator or a program has changed something. */
  public void changed() {
    stops.clear();
  }

  void started(Attempt attempt) {
    mayPreemptSince.remove(attempt.work);
    if (first != null
        && (first.work.equals(attempt.work) || first.work.sharesPolicyWith(attempt.work))) {
      first = null;
    }
  }

  void toldToStop(Attempt attempt) {
    Work own = attempt.work;
    if (model.isCalm()
        && !attempt.isToldToStop
        && (!own.hasCustomScheduler || own.policy != null)) {
      int count = stops.merge(own, 1, Integer::sum);
      Reference.require(
          own.is(Kind.SERVICE) || count <= STOPS_MAX * own.terms.count(),
          "%s is stopped %d times while nothing changes",
          own,
          count);
    }
  }

  void exited(Attempt attempt, int code) {
    if (!attempt.isToldToStop || attempt.overLimit(model.now()) >= 0) {
      changed();
      if (code != 0) {
        failed.add(group(attempt.work));
      }
    }
  }

  private static String group(Work work) {
    return work.is(Kind.JOB) || work.is(Kind.SERVICE) ? work.name : work.terms.kind().scheduler;
  }

  /** Takes the product's word that these jobs have reserved capacity. */
  public void shownReserved(List<Work> jobs) {
    watched += Math.min(WATCHED_MAX, model.now() - lookedAt);
    lookedAt = model.now();
    lasting(
            reservedInVainSince,
            jobs.stream()
                .filter(job -> job.isStuck || (model.isCalm() && job.waiting(Known.MAYBE) == 0))
                .toList())
        .forEach((job, time) ->
            Reference.require(
                time < RESERVATION, "room stays reserved for %s, which cannot start", job));
  }

  /** Returns for how long each of this work has been listed without a gap. */
  private Map<Work, Long> lasting(Map<Work, Long> since, List<Work> present) {
    since.keySet().retainAll(present);
    Map<Work, Long> times = new LinkedHashMap<>();
    present.forEach(each -> times.put(each, watched - since.computeIfAbsent(each, _ -> watched)));
    return times;
  }

  /** Checks the work that only capacity and other work keep from starting. */
  void atRest(List<Work> waiting) {
    lasting(mayPreemptSince, waiting.stream().filter(this::mayPreempt).toList())
        .forEach((work, time) ->
            Reference.require(
                time < PREEMPTION, "%s does not take the room that it may preempt", work));
    Work entitled = waiting.stream().filter(this::mayReserve).findFirst().orElse(null);
    if (entitled == null) {
      first = null;
    } else if (first == null || !first.work.equals(entitled)) {
      first = new Wait(entitled, watched);
    } else if (first.awaited.stream().anyMatch(model.attempts::containsValue)) {
      first.since = watched;
    } else if (watched - first.since >= POLL) {
      Reference.require(
          first.generations++ < GENERATIONS_MAX, "%s starves behind lower precedences", entitled);
      first.awaited =
          model.attempts.values().stream().filter(each -> !each.work.is(Kind.SERVICE)).toList();
      first.since = watched;
    }
  }

  private Stream<Work> rivals(Work work) {
    return model
        .open()
        .filter(each ->
            !each.equals(work)
                && each.terms.cluster().equals(work.terms.cluster())
                && each.waiting(Known.MAYBE) > 0);
  }

  /** A service that lacks a task may keep the capacity for it against any rank. */
  private boolean comesFirst(Work work) {
    return rivals(work)
        .allMatch(
            each -> !each.is(Kind.SERVICE) && each.terms.precedence() < work.terms.precedence());
  }

  /** A guarantee may take capacity from any rank. */
  private boolean mayReserve(Work work) {
    return comesFirst(work)
        && !work.is(Kind.SERVICE)
        && model.now() - work.submittedAt >= model.settings.patience
        && (!model.settings.preemptsAll || model.settings.guarantees.isEmpty())
        && fitsBeside(work, _ -> false);
  }

  private boolean mayPreempt(Work work) {
    if (!model.settings.preemptsAll || failed.contains(group(work))) {
      return false;
    }
    Terms terms = work.terms;
    Predicate<Work> hasGuarantee =
        each -> model.settings.guarantees.containsKey(each.terms.share());
    boolean byPrecedence =
        comesFirst(work)
            && rivals(work).noneMatch(hasGuarantee)
            && fitsBeside(
                work, hasGuarantee.or(each -> each.terms.precedence() >= terms.precedence()));
    int wanted =
        model.used(each -> each.work.terms.share().equals(terms.share()))
            + terms.cores() * terms.together();
    return byPrecedence
        || (wanted <= model.settings.guarantees.getOrDefault(terms.share(), 0)
            && rivals(work).noneMatch(hasGuarantee.or(each -> each.is(Kind.SERVICE)))
            && fitsBeside(work, hasGuarantee));
  }

  /** Services stay in any case, and so does what the work's own policy has chosen. */
  private boolean fitsBeside(Work work, Predicate<Work> stays) {
    return model.fitsBeside(
        work,
        each ->
            each.work.is(Kind.SERVICE)
                || each.work.equals(work)
                || each.work.sharesPolicyWith(work)
                || stays.test(each.work));
  }
}
