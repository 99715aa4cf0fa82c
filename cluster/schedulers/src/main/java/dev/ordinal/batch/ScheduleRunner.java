package dev.ordinal.batch;

import dev.ordinal.batch.model.Cancellation;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.batch.plan.ScheduleStep;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the steps of schedules. Any number of schedulers may do so. For one thread. */
final class ScheduleRunner {
  private static final Logger LOG = LoggerFactory.getLogger(Schedules.class);

  /** The time between two checks whether the next time of a schedule is too far ahead. */
  private static final Duration CHECK_PAUSE = Duration.ofMinutes(10);

  private final ClusterStore store;

  private final StoreClock clock;
  private final Jobs jobs;

  /** The schedules that have had that check since {@link #checkedAtMillis}. */
  private final Set<Schedule> checked = new HashSet<>();

  private long checkedAtMillis;

  ScheduleRunner(ClusterStore store, StoreClock clock) {
    this.clock = clock;
    this.store = store;
    this.jobs = new Jobs(store, clock);
  }

  /** Takes the next step of a schedule, if it has one. */
  void advance(Catalog seen, Schedule before) {
    Moment now = jobs.now();
    if (before.next().millis() > now.millis()) {
      rewindIfAhead(before, now);
      return;
    }
    List<Job> runs = Schedules.runs(seen, before);
    if (ScheduleStep.of(before, runs, now)
            .equals(new ScheduleStep(before, ScheduleStep.Action.NONE))
        || runs.stream().anyMatch(run -> mayHaveEnded(seen, run, now))) {
      return;
    }
    Moment confirmed = clock.now(_ -> true);
    Schedule after = change(before, draft -> step(draft, before, confirmed));
    if (after.log().skips() > before.log().skips()) {
      LOG.atWarn()
          .addKeyValue("schedule", before.name())
          .addKeyValue("times", after.log().skips() - before.log().skips())
          .log("scheduled times were skipped; see 'ordinal batch schedules NAME'");
    }
  }

  /** Corrects a next time that a wrong clock has set. */
  private void rewindIfAhead(Schedule schedule, Moment now) {
    if (Math.abs(now.millis() - checkedAtMillis) > CHECK_PAUSE.toMillis()) {
      checked.clear();
      checkedAtMillis = now.millis();
    }
    if (!checked.contains(schedule) && !schedule.rewound(now).equals(schedule)) {
      Moment confirmed = clock.now(_ -> true);
      Schedule _ = change(schedule, _ -> schedule.rewound(confirmed));
    }
    checked.add(schedule);
  }

  /** Returns whether a run has no live task, and its queue has yet to review that. */
  private static boolean mayHaveEnded(Catalog seen, Job run, Moment now) {
    if (run.isOver() || seen.liveTaskCount(run.request().cluster(), run.group()) > 0) {
      return false;
    }
    TaskDefinition definition = seen.definition(run.request().taskDefinition()).orElseThrow();
    return JobRows.withSlices(seen, run)
        .filter(state ->
            state
                .slices()
                .anyMatch(
                    slice -> !JobRows.reviewed(seen, state, definition, slice, now).equals(slice)))
        .isPresent();
  }

  private Schedule change(Schedule before, Function<Draft, Schedule> change) {
    return store.change(draft -> {
      Schedule after =
          draft.on(Schedule.SHELF, before.name()).equals(Optional.of(before))
              ? change.apply(draft)
              : before;
      if (!after.equals(before)) {
        draft.put(Schedule.SHELF, after.name(), after);
      }
      return after;
    });
  }

  private Schedule step(Draft draft, Schedule before, Moment now) {
    List<Job> runs =
        before.timing().overlap() == Schedule.Overlap.ALLOW
            ? List.of()
            : Schedules.runs(draft, before);
    ScheduleStep step = ScheduleStep.of(before, runs, now);
    Schedule schedule = step.schedule();
    try {
      return switch (step.action()) {
        case NONE -> schedule;
        case SUBMIT -> {
          Jobs.add(draft, admitted(draft, schedule, now));
          yield schedule.ran(now);
        }
        case CANCEL -> {
          Cancellation cancellation =
              new Cancellation("replaced by " + admitted(draft, schedule, now).name(), true, null);
          runs.stream()
              .filter(Job::isOpen)
              .limit(1)
              .flatMap(run -> JobRows.slice(draft, run, 0).stream())
              .forEach(
                  first -> JobRows.put(draft, first, jobs.cancelled(draft, first, cancellation)));
          yield schedule;
        }
      };
    } catch (EcsException refusal) {
      if (refusal.isOfTheService()) {
        throw refusal;
      }
      return schedule.skipped(
          String.valueOf(refusal.getMessage()), schedule.times().after(schedule.next()));
    }
  }

  /** Returns the next run of a schedule, or throws why it cannot be submitted. */
  private Job admitted(Draft draft, Schedule schedule, Moment now) {
    jobs.requireRoom(1);
    Jobs.requireNew(draft, schedule.nextJob());
    return new JobAdmission(draft, Rights.ALL)
        .check(
            Job.submitted(schedule.nextJob(), schedule.job(), now, 0).withSchedule(schedule.name()))
        .job();
  }
}
