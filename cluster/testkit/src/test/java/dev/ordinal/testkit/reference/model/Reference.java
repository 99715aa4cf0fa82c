package dev.ordinal.testkit.reference.model;

import com.google.errorprone.annotations.FormatMethod;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work.Outcome;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A plain model of what users are promised about their work. It hears what they ask for, which
 * programs run, and what the product answers. It throws a {@link Violation} if a promise is broken.
 * Its package uses no code of the product. Times are in ms.
 */
public final class Reference {
  /** A healthy cluster acts on anything within this time. */
  static final long REACTION = 4_000;

  /** No pause between two attempts is longer. */
  private static final long PAUSE_MAX = 310_000;

  private static final long SERVICE_PAUSE_MAX = 3_600_000;

  public final Settings settings = new Settings();
  public final Progress progress = new Progress(this);

  /** Holds the work that the product still has, by name. */
  public final Map<String, Work> work = new LinkedHashMap<>();

  public final Map<String, Attempt> attempts = new LinkedHashMap<>();
  public final Map<String, Cron> schedules = new LinkedHashMap<>();

  private final List<Work> forgottenEarly = new ArrayList<>();
  private final StartOrder order = new StartOrder(this);
  private long now;

  /** Faults may have an effect until then. */
  private long calmFrom;

  /** What operators have set. */
  public static final class Settings {
    public final Map<String, Integer> coresByMachine = new TreeMap<>();
    public final Set<String> clusters = new TreeSet<>();
    public final Set<String> definitions = new TreeSet<>();
    public final Map<String, Integer> weights = new TreeMap<>();
    public final Map<String, Integer> ceilings = new TreeMap<>();
    public final Map<String, Integer> guarantees = new TreeMap<>();
    public final Set<Kind> crashed = EnumSet.noneOf(Kind.class);
    public final Set<Kind> paused = EnumSet.noneOf(Kind.class);
    public long patience = 60_000;
    public long retention = 86_400_000;
    public long requestWait = 1_800_000;
    public boolean hasBackfill = true;
    public boolean countsPastUse;
    public boolean preempts;
    public boolean preemptsAll;
    public boolean givesUpMachines;
    public boolean hasTinyArchive;
  }

  @FormatMethod
  public static void require(boolean promise, String otherwise, @Nullable Object... details) {
    if (!promise) {
      throw new Violation(otherwise, otherwise.formatted(details));
    }
  }

  long now() {
    return now;
  }

  public long calmFrom() {
    return calmFrom;
  }

  public boolean isCalm() {
    return now >= calmFrom;
  }

  /** Returns whether nothing keeps the scheduler of such work from acting at once. */
  public boolean isServed(Kind kind) {
    return isCalm() && !settings.crashed.contains(kind) && !settings.paused.contains(kind);
  }

  /** Sets until when faults may have an effect. */
  public void disturbUntil(long time) {
    calmFrom = time;
    order.forget();
  }

  public Stream<Work> all(Kind kind) {
    return work.values().stream().filter(each -> each.is(kind));
  }

  Stream<Work> open() {
    return work.values().stream().filter(each -> each.outcome == null);
  }

  /** Returns the cores of these attempts. */
  int used(Predicate<Attempt> counts) {
    return attempts.values().stream()
        .filter(counts)
        .mapToInt(each -> each.work.terms.cores())
        .sum();
  }

  /** Returns whether work fits the machines and its ceiling if only these attempts stay. */
  boolean fitsBeside(Work waiting, Predicate<Attempt> stays) {
    Terms terms = waiting.terms;
    int places =
        settings.coresByMachine.entrySet().stream()
            .mapToInt(machine ->
                (machine.getValue()
                        - used(stays.and(each -> each.machine.equals(machine.getKey()))))
                    / terms.cores())
            .sum();
    int total =
        used(stays.and(each -> each.work.terms.share().equals(terms.share())))
            + terms.cores() * terms.together();
    return places >= terms.together()
        && total <= settings.ceilings.getOrDefault(terms.share(), total);
  }

  public Work add(Work more) {
    progress.changed();
    work.put(more.name, more);
    return more;
  }

  /** Returns the work of this name. A new name must be that of a schedule and a time. */
  public Work named(String name) {
    return work.computeIfAbsent(
        name,
        _ -> {
          String[] parts = name.split("-", 2);
          require(schedules.containsKey(parts[0]), "%s exists, but nobody has asked for it", name);
          long time =
              LocalDateTime.parse(parts[1], DateTimeFormatter.ofPattern("yyyyMMdd-HHmm"))
                  .toInstant(ZoneOffset.UTC)
                  .toEpochMilli();
          return Objects.requireNonNull(schedules.get(parts[0])).run(name, time, now);
        });
  }

  /** Lets time pass, and draws the conclusions from all that has happened. */
  public void passTo(long time) {
    long from = now;
    open().forEach(each -> allowFor(each, time));
    now = Math.max(now, time);
    boolean hasNews = true;
    while (hasNews) {
      hasNews =
          open()
              .map(each -> each.review(from, now, isServed(Kind.JOB)))
              .reduce(false, Boolean::logicalOr);
    }
  }

  /** Allows for what can happen to work without a trace on the machines. */
  private void allowFor(Work each, long time) {
    boolean startsOnce = each.is(Kind.REQUEST) || each.is(Kind.WISH);
    if (!isCalm() || (each.pausedUntil > now && !isServed(each.terms.kind()))) {
      pause(each, time);
    }
    if ((startsOnce && (!isCalm() || settings.preempts))
        || (each.is(Kind.REQUEST) && time >= each.submittedAt + settings.requestWait)) {
      each.fail(0, Known.MAYBE);
    }
    Cron schedule = each.schedule;
    if (schedule != null) {
      schedule.busyAt = time;
      each.cancel(
          Known.between(
              schedule.overlap.equals("replace")
                  && (schedule.lastDue(time) > each.submittedAt || !isServed(Kind.JOB)),
              false));
    }
  }

  private static void pause(Work each, long from) {
    each.pausedUntil = from + (each.is(Kind.SERVICE) ? SERVICE_PAUSE_MAX : PAUSE_MAX);
  }

  public void started(Attempt attempt, long launch) {
    Work own = attempt.work;
    own.start(attempt, launch);
    require(
        siblings(own).allMatch(each -> each.running.isEmpty()),
        "%s overlaps another run of its schedule",
        attempt);
    order.started(attempt);
    progress.started(attempt);
    attempts.put(attempt.task, attempt);
  }

  /** Returns the other runs of the job's schedule, if they must not overlap. */
  private Stream<Work> siblings(Work job) {
    Cron schedule = job.schedule;
    return open()
        .filter(each ->
            schedule != null
                && schedule.forbidsOverlap()
                && schedule.equals(each.schedule)
                && !each.equals(job));
  }

  public void toldToStop(Attempt attempt) {
    Work own = attempt.work;
    boolean hasCause =
        attempt.isToldToStop
            || attempt.isStoppedByUser
            || attempt.overLimit(now) >= 0
            || own.mayEnd()
            || own.hasCustomScheduler
            || own.is(Kind.SERVICE)
            || own.terms.form() == Form.GANG
            || settings.preempts
            || !isCalm();
    require(hasCause, "%s is stopped without a cause", attempt);
    progress.toldToStop(attempt);
    attempt.isToldToStop = true;
  }

  /** Only a program that ends by itself succeeds. A machine or a preemption uses up no retry. */
  public void exited(Attempt attempt, int code, boolean byMachine) {
    Work own = attempt.work;
    attempts.remove(attempt.task);
    own.running.remove(attempt);
    own.hasLateReports |= !isCalm();
    order.exited(attempt);
    progress.exited(attempt, code);

    boolean byItself = !attempt.isToldToStop && !byMachine;
    Known isHeard =
        Known.between(
            true,
            isCalm()
                || !(settings.givesUpMachines
                    || settings.preempts
                    || own.hasCustomScheduler
                    || own.mayEnd()
                    || attempt.overLimit(now) >= 0));
    if (byItself && code == 0 && !own.is(Kind.SERVICE)) {
      own.succeed(attempt, isHeard);
      own.fail(attempt.number, Known.between(attempt.overLimit(now) >= 0 && !isCalm(), false));
      return;
    }

    pause(own, now);
    if (own.is(Kind.REQUEST) || own.is(Kind.WISH)) {
      own.fail(0, Known.YES);
    } else if (byItself || attempt.isStoppedByUser) {
      boolean mayBeExcused =
          byMachine
              || (own.terms.form() == Form.GANG
                  && (settings.preempts || own.hasCustomScheduler || !isServed(Kind.JOB)));
      own.fail(attempt.number, isHeard.and(Known.between(true, !mayBeExcused)));
    } else if (attempt.overLimit(now) >= 0) {
      own.fail(attempt.number, Known.MAYBE);
    }
  }

  /** Takes the product's word that work has ended like this, or has not if that is null. */
  public void shown(Work each, @Nullable Outcome outcome) {
    if (each.outcome == null && outcome != null) {
      require(each.running.isEmpty(), "%s has ended while %s runs", each, each.running);
      require(
          each.allowedOutcomes().contains(outcome),
          "%s is %s, but may only be %s",
          each,
          outcome,
          each.allowedOutcomes());
      each.outcome = outcome;
      each.shownEndedAt = now;
    }
    require(each.outcome == outcome, "%s was %s, and is now %s", each, each.outcome, outcome);
  }

  /** Checks how many tasks of a job the product counts as done. */
  public void shownDone(Work job, long done) {
    boolean isExact = job.terms.form() != Form.GANG && !job.hasLateReports;
    require(
        !isExact
            || (done <= job.done(Known.MAYBE)
                && (done >= job.done(Known.YES) || !isServed(Kind.JOB))),
        "%s shows %d tasks as done",
        job,
        done);
  }

  /** Takes the product's word that it no longer has this work. */
  public void gone(Work each) {
    require(each.mayEnd(), "%s has vanished", each);
    shown(each, each.outcome != null ? each.outcome : each.allowedOutcomes().getFirst());
    if (each.is(Kind.JOB) && now - each.mayEndSince() < settings.retention - REACTION) {
      require(settings.hasTinyArchive, "the outcome of %s is forgotten too early", each);
      forgottenEarly.add(each);
    }
    work.remove(each.name);
  }

  /** Returns whether a wish that is repeated until then may run again. */
  public boolean mayForget(Work wish, long time) {
    return settings.hasTinyArchive
        || time - Math.min(now, wish.mayEndSince()) >= settings.retention - REACTION;
  }

  public Known acceptsRetry(Work job) {
    boolean canRun =
        now < job.deadline()
            && settings.clusters.contains(job.terms.cluster())
            && settings.definitions.contains(job.definition);
    return job.dependencies(false)
        .map(each -> each.isLost().not())
        .reduce(Known.of(canRun && job.isLost() == Known.YES), Known::and)
        .and(job.isBlockedByIndex().not())
        .and(Known.of(siblings(job).findAny().isEmpty()))
        .and(Known.between(true, !settings.hasTinyArchive && now < job.deadline() - REACTION));
  }

  /**
   * An ended job runs again, unless it would run beside a dependant or another run of its schedule.
   */
  public Known acceptsRerun(Work job, boolean keepsShare) {
    return open()
        .filter(each -> each.dependsOn(job))
        .map(each ->
            Known.between(each.running.isEmpty(), each.running.isEmpty() && isServed(Kind.JOB)))
        .reduce(Known.of(!keepsShare || siblings(job).findAny().isEmpty()), Known::and);
  }

  /**
   * Returns whether a wait for all jobs of a cluster succeeds now. It must fail if it cannot know.
   */
  public Known waitSucceeds(String cluster) {
    boolean haveAll =
        Stream.concat(
                all(Kind.JOB),
                forgottenEarly.stream()
                    .filter(each -> now - each.mayEndSince() < settings.retention))
            .filter(each -> each.terms.cluster().equals(cluster))
            .allMatch(each -> each.outcome == Outcome.SUCCEEDED);
    return Known.between(haveAll, haveAll && !settings.hasTinyArchive);
  }

  /** Checks that all has happened which must, in a cluster that has come to rest. */
  public void atRest() {
    for (Work each : open().filter(it -> isServed(it.terms.kind())).toList()) {
      boolean isStopping =
          !each.running.isEmpty() && each.running.stream().allMatch(Attempt::isToldToStop);
      boolean isShown = each.is(Kind.JOB) || each.is(Kind.REQUEST);
      require(
          !isShown || isStopping || now - REACTION < each.mustEndSince(),
          "%s has not ended as %s",
          each,
          each.allowedOutcomes());
      require(each.waiting(Known.MAYBE) >= 0, "%s runs too many tasks", each);
      each.running.forEach(it ->
          require(
              it.isToldToStop || it.overLimit(now) < 3 * REACTION, "%s outlasts its limit", it));
    }
    if (isServed(Kind.JOB)) {
      schedules.values().stream()
          .filter(each -> settings.definitions.contains(each.definition))
          .forEach(each -> each.requireRun(now));
    }
    order.atRest();
  }

  /** Checks that outcomes expire, after the managers have had the time for it. */
  public void requireExpiry(long before) {
    all(Kind.JOB)
        .forEach(job ->
            require(
                !isServed(Kind.JOB)
                    || job.outcome == null
                    || job.shownEndedAt + settings.retention > before,
                "%s does not expire",
                job));
  }

  /** Returns how often a start was compared with waiting work of another scheduler. */
  public int comparisons() {
    return order.comparisons();
  }
}
