package dev.ordinal.batch;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ScheduleStep;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores schedules, and submits their jobs. */
public record Schedules(Jobs jobs) {
  private static final Logger LOG = LoggerFactory.getLogger(Schedules.class);

  /** The scheduler looks at each about once a second. */
  private static final int SCHEDULES_MAX = 1_000;

  /** Returns those of a cluster, by name. */
  public static List<Schedule> of(Catalog seen, String cluster) {
    return seen.all(Schedule.SHELF).stream()
        .filter(each -> each.job().cluster().equals(cluster))
        .toList();
  }

  /** Creates or changes a schedule. */
  public Schedule put(String name, Schedule.Timing timing, JobRequest wish) {
    Moment now = jobs.now();
    Schedule asked =
        new Schedule(name, timing, wish, timing.times().after(now), Schedule.Log.EMPTY);
    if (!wish.optionsOrNone().dependencies().isEmpty()) {
      throw new IllegalArgumentException(
          "a schedule has no dependencies, because those jobs expire");
    }
    Catalog seen = jobs.store().current();
    JobAdmission admission = new JobAdmission(seen, jobs.rights());
    JobRequest checked = admission.check(Job.submitted(asked.nextJob(), wish, now, 0)).job().wish();
    boolean isFull = Schedule.SHELF.names(seen, "").count() >= SCHEDULES_MAX;
    admission.registerImages(jobs.store());
    return jobs.store()
        .change(draft -> {
          Optional<Schedule> old = draft.on(Schedule.SHELF, name);
          if (old.isEmpty() && isFull) {
            throw EcsException.client(
                "A store has at most %d schedules. Delete one with 'ordinal batch unschedule'.",
                SCHEDULES_MAX);
          } else if (old.isPresent() && !old.get().job().cluster().equals(wish.cluster())) {
            throw EcsException.client(
                "Another cluster has a schedule %s. Choose another name.", name);
          }
          Schedule next = old.orElse(asked).changed(timing, checked, now);
          draft.put(Schedule.SHELF, name, next);
          return next;
        });
  }

  /** Deletes a schedule. Its jobs go on. */
  public Schedule delete(String name) {
    return jobs.store()
        .change(draft -> {
          Schedule old = known(draft, name);
          jobs.rights().require(ClusterRight.WRITE_CLUSTER, old.job().cluster());
          draft.delete(Schedule.SHELF, name);
          return old;
        });
  }

  static Schedule known(Catalog seen, String name) {
    return seen.on(Schedule.SHELF, JobRequest.checkedName(name))
        .orElseThrow(() ->
            EcsException.client("There is no schedule %s; see 'ordinal batch schedules'.", name));
  }

  /** Takes the next step of a schedule that is due. Any number of schedulers may do so. */
  void advance(Catalog seen, Schedule before) {
    Moment now = jobs.now();
    if (before.next().millis() > now.millis()
        || step(seen, before, now).equals(new ScheduleStep(before, false))) {
      return;
    }
    Schedule after =
        jobs.store()
            .change(draft ->
                draft.on(Schedule.SHELF, before.name()).equals(Optional.of(before))
                    ? advance(draft, before, now)
                    : before);
    if (after.log().skips() > before.log().skips()) {
      LOG.atWarn()
          .addKeyValue("schedule", before.name())
          .addKeyValue("times", after.log().skips() - before.log().skips())
          .log("scheduled times were skipped; see 'ordinal batch schedules NAME'");
    }
  }

  private Schedule advance(Draft draft, Schedule before, Moment now) {
    ScheduleStep step = step(draft, before, now);
    Schedule after = step.runs() ? run(draft, step.schedule(), now) : step.schedule();
    draft.put(Schedule.SHELF, after.name(), after);
    return after;
  }

  private static ScheduleStep step(Catalog seen, Schedule schedule, Moment now) {
    return ScheduleStep.of(
        schedule, openRun(seen, schedule).map(Job::submittedAt).orElse(null), now);
  }

  private static Optional<Job> openRun(Catalog seen, Schedule schedule) {
    return Optional.ofNullable(schedule.log().lastJob())
        .flatMap(name -> JobRows.head(seen, name))
        .filter(job -> !job.isOver() && job.wish().cluster().equals(schedule.job().cluster()));
  }

  private Schedule run(Draft draft, Schedule schedule, Moment now) {
    Moment following = schedule.timing().times().after(schedule.next());
    try {
      jobs.requireRoom(1);
      Jobs.add(
          draft,
          new JobAdmission(draft, Rights.ALL)
              .check(Job.submitted(schedule.nextJob(), schedule.job(), now, 0))
              .job());
    } catch (EcsException refusal) {
      if (refusal.isOfTheService()) {
        throw refusal;
      }
      return schedule.skipped(String.valueOf(refusal.getMessage()), following);
    }
    if (schedule.timing().overlap() == Schedule.Overlap.REPLACE) {
      End end = new End(End.Result.CANCELLED, "replaced by " + schedule.nextJob(), now);
      openRun(draft, schedule)
          .flatMap(job -> JobRows.slice(draft, new Slice.Id(job.name(), 0)))
          .ifPresent(first -> JobRows.put(draft, first, first.ended(end)));
    }
    return schedule.ran(following);
  }
}
