package dev.ordinal.testkit.reference.model;

import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a job, one task of a request, a wish, a submission or a service. Times are in ms. */
public final class Work {
  /** Events that are closer than this may count in either order. */
  private static final long SAME_TIME = 300;

  public final String name;
  public final Terms terms;
  public final long submittedAt;
  public final List<Attempt> running = new ArrayList<>();

  /** The revision of its task definition. */
  public String definition = "";

  /** Whether a custom scheduler decides when it starts, and may suspend it. */
  public boolean hasCustomScheduler;

  /** That scheduler, unless it is one that sends random plans. */
  public @Nullable JobOrder policy;

  /** Whether its only attempt cannot be reported as stopped, because its machine is frozen. */
  public boolean isStuck;

  public int desiredCount;
  public @Nullable Cron schedule;

  /** The outcome that the product has shown. It never changes, except by a retry. */
  public @Nullable Outcome outcome;

  long shownEndedAt;
  Known cancelled = Known.NO;

  /** Whether a fault may have delayed the report of an exit. */
  boolean hasLateReports;

  /** It may pause until then, after a failure or a fault. */
  long pausedUntil;

  private final List<Part> parts;
  private final Map<Outcome, Long> possibleSince = new EnumMap<>(Outcome.class);
  private final Map<Outcome, Long> certainSince = new EnumMap<>(Outcome.class);
  private final Map<Work, Boolean> isByIndex = new LinkedHashMap<>();
  private @Nullable Work rerun;
  private long launch;
  private boolean hasGangFailed;

  public enum Outcome {
    SUCCEEDED,
    FAILED,
    CANCELLED,
    LATE
  }

  /** One task, over all its attempts. */
  private static final class Part {
    Known succeeded = Known.NO;
    Known dropped = Known.NO;
    int sureFailures;
    int possibleFailures;
  }

  public Work(String name, Terms terms, long submittedAt) {
    this.name = name;
    this.terms = terms;
    this.submittedAt = submittedAt;
    this.desiredCount = terms.count();
    this.parts = Stream.generate(Part::new).limit(terms.count()).toList();
  }

  public boolean is(Kind kind) {
    return terms.kind() == kind;
  }

  /** Returns whether one policy orders both, as it likes. */
  boolean sharesPolicyWith(Work other) {
    return policy != null
        ? policy == other.policy
        : other.is(terms.kind()) && (is(Kind.WISH) || is(Kind.SUBMISSION));
  }

  public void dependOn(Work other, boolean byIndex) {
    isByIndex.put(other, byIndex);
  }

  /** A rerun takes the place of its job for all dependants. A mere namesake does not. */
  public void rerunAs(Work next) {
    rerun = next;
    next.schedule = schedule;
  }

  private Work latest() {
    return rerun == null ? this : rerun.latest();
  }

  Stream<Work> dependencies(boolean byIndex) {
    return isByIndex.entrySet().stream()
        .filter(each -> each.getValue() == byIndex)
        .map(each -> each.getKey().latest());
  }

  boolean dependsOn(Work other) {
    return isByIndex.keySet().stream().map(Work::latest).anyMatch(other::equals);
  }

  public void cancel(Known surely) {
    cancelled = outcome == null ? cancelled.or(surely) : cancelled;
  }

  /** Gives up the tasks of an array that neither run nor have ended. */
  public void dropWaiting() {
    numbers()
        .filter(this::isOpen)
        .forEach(number -> parts.get(number).dropped = parts.get(number).succeeded.not());
  }

  /** The tasks that have not succeeded run again, and a gang as a whole. */
  public void retry() {
    for (int number = 0; number < parts.size(); number++) {
      Part part = parts.get(number);
      part.succeeded = countsAsDone(number).and(Known.of(terms.form() != Form.GANG));
      part.dropped = Known.NO;
      part.sureFailures = 0;
      part.possibleFailures = 0;
    }
    outcome = null;
    cancelled = Known.NO;
    possibleSince.clear();
    certainSince.clear();
  }

  private Stream<Integer> numbers() {
    return IntStream.range(0, parts.size()).boxed();
  }

  private boolean runs(int number) {
    return running.stream().anyMatch(each -> each.number == number);
  }

  private boolean isOpen(int number) {
    return !runs(number) && parts.get(number).succeeded != Known.YES;
  }

  private Known hasFailed(int number) {
    Part part = parts.get(number);
    return Known.between(
            part.possibleFailures > terms.retries(), part.sureFailures > terms.retries())
        .or(part.dropped);
  }

  private Known haveAllSucceeded() {
    return parts.stream().map(part -> part.succeeded).reduce(Known.YES, Known::and);
  }

  /** Returns whether it has ended without success. */
  Known isLost() {
    return outcome != null
        ? Known.of(outcome != Outcome.SUCCEEDED)
        : Known.between(
            possibleSince.keySet().stream().anyMatch(each -> each != Outcome.SUCCEEDED), false);
  }

  /** Returns whether a lost array lacks the success of each index that a retry would repeat. */
  Known isBlockedByIndex() {
    return dependencies(true)
        .map(array ->
            numbers()
                .map(number -> countsAsDone(number).or(array.countsAsDone(number).not()))
                .reduce(array.isLost(), Known::and))
        .reduce(Known.NO, Known::or);
  }

  /** A success does not count if the end of the job has overtaken its report. */
  private Known countsAsDone(int number) {
    return parts.get(number).succeeded.and(Known.between(true, !hasLateReports));
  }

  private Known isReleased(int number) {
    return Stream.concat(
            dependencies(false)
                .map(each ->
                    each.outcome == null
                        ? each.haveAllSucceeded().and(Known.MAYBE)
                        : each.isLost().not()),
            dependencies(true).map(each -> each.parts.get(number).succeeded))
        .reduce(Known.YES, Known::and);
  }

  /** Returns how many tasks want capacity now, at least with this certainty. */
  long waiting(Known certainty) {
    if (is(Kind.SERVICE)) {
      return desiredCount
          - running.stream().filter(each -> certainty == Known.YES || !each.isToldToStop).count();
    } else if (outcome != null || (certainty == Known.YES && mayEnd())) {
      return 0;
    }

    long ready =
        numbers()
            .filter(number -> !runs(number))
            .map(number ->
                isReleased(number).and(hasFailed(number).or(parts.get(number).succeeded).not()))
            .filter(known -> known.compareTo(certainty) >= 0)
            .count();
    return certainty == Known.YES && ready < terms.together() ? 0 : ready;
  }

  /** Checks that a task may start. All tasks of one attempt of a gang have the same launch. */
  void start(Attempt attempt, long itsLaunch) {
    if (!is(Kind.SERVICE)) {
      Reference.require(
          outcome == null && haveAllSucceeded() != Known.YES,
          "%s runs again after its end",
          attempt);
      if (terms.form() == Form.GANG && launch != itsLaunch) {
        Reference.require(
            running.isEmpty(), "%s runs beside the last attempt of its gang", attempt);
        parts.forEach(part -> part.succeeded = Known.NO);
        hasGangFailed = false;
        launch = itsLaunch;
      }
      Reference.require(isOpen(attempt.number), "%s runs twice", attempt);
      Reference.require(
          hasFailed(attempt.number) != Known.YES, "%s runs again after its end", attempt);
      Reference.require(
          isReleased(attempt.number) != Known.NO,
          "%s starts before its dependency has succeeded",
          attempt);
      parts.get(attempt.number).succeeded = Known.NO;
    }
    running.add(attempt);
  }

  void succeed(Attempt attempt, Known surely) {
    parts.get(attempt.number).succeeded = surely;
  }

  /** Counts a failure. The tasks of a gang fail together, and once for each attempt. */
  void fail(int number, Known surely) {
    boolean isGang = terms.form() == Form.GANG;
    if (!hasGangFailed && surely != Known.NO) {
      for (Part part : isGang ? parts : List.of(parts.get(number))) {
        part.possibleFailures++;
        part.sureFailures += surely == Known.YES ? 1 : 0;
      }
      hasGangFailed = isGang;
    }
  }

  long done(Known certainty) {
    return parts.stream().filter(part -> part.succeeded.compareTo(certainty) >= 0).count();
  }

  long deadline() {
    return terms.deadlineSeconds() == 0
        ? Long.MAX_VALUE
        : submittedAt + terms.deadlineSeconds() * 1000L;
  }

  /**
   * Notes the causes of an end that have arisen between two times. Returns whether it found any.
   *
   * @param isServed whether a scheduler has had the time to act on them
   */
  boolean review(long from, long now, boolean isServed) {
    List<?> before = List.of(possibleSince.size(), numbers().map(this::hasFailed).toList());
    numbers()
        .filter(this::isOpen)
        .forEach(number -> {
          Part part = parts.get(number);
          dependencies(true)
              .map(each ->
                  each.hasFailed(number)
                      .and(Known.between(true, each.terms.form() == Form.ARRAY))
                      .or(each.isLost())
                      .and(each.countsAsDone(number).not()))
              .forEach(isLost ->
                  part.dropped =
                      part.dropped.or(
                          isLost.and(part.succeeded.not()).and(Known.between(true, isServed))));
        });

    Known failed = numbers().map(this::hasFailed).reduce(Known.NO, Known::or);
    if (terms.form() == Form.ARRAY) {
      failed =
          numbers()
              .map(number -> hasFailed(number).or(parts.get(number).succeeded))
              .reduce(failed, Known::and);
    }
    note(Outcome.SUCCEEDED, haveAllSucceeded(), from, now);
    note(
        Outcome.FAILED, dependencies(false).map(Work::isLost).reduce(failed, Known::or), from, now);
    note(Outcome.CANCELLED, cancelled, from, now);
    note(Outcome.LATE, Known.of(now >= deadline()), deadline(), deadline());
    return !before.equals(List.of(possibleSince.size(), numbers().map(this::hasFailed).toList()));
  }

  private void note(Outcome cause, Known holds, long from, long until) {
    if (holds != Known.NO) {
      possibleSince.putIfAbsent(cause, from);
    }
    if (holds == Known.YES) {
      certainSince.putIfAbsent(cause, until);
    } else {
      certainSince.remove(cause);
    }
  }

  public boolean mayEnd() {
    return !possibleSince.isEmpty();
  }

  long mayEndSince() {
    return possibleSince.values().stream().reduce(Long.MAX_VALUE, Math::min);
  }

  long mustEndSince() {
    return certainSince.values().stream().reduce(Long.MAX_VALUE, Math::min);
  }

  /** The earliest cause decides the outcome, whenever a scheduler looks. */
  List<Outcome> allowedOutcomes() {
    return possibleSince.entrySet().stream()
        .filter(each -> hasLateReports || each.getValue() - SAME_TIME <= mustEndSince())
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
