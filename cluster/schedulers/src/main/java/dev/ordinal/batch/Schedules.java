package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores schedules. {@link ScheduleRunner} submits their jobs. */
public record Schedules(Jobs jobs) {

  /** The most schedules of a store. The scheduler looks at each about once a second. */
  private static final int SCHEDULES_MAX = 1_000;

  /** Returns those of a cluster, by name. */
  public static List<Schedule> of(Catalog seen, String cluster) {
    return seen.all(Schedule.SHELF).stream()
        .filter(each -> each.job().cluster().equals(cluster))
        .toList();
  }

  /** Creates or changes a schedule. */
  public Schedule put(String name, Schedule.Timing timing, JobRequest request) {
    Moment now = jobs.now();
    Schedule asked = Schedule.created(name, timing, request, now);
    if (!request.optionsOrNone().dependencies().isEmpty()) {
      throw new IllegalArgumentException(
          "a schedule has no dependencies, because those jobs expire");
    }
    Catalog seen = jobs.store().current();
    JobAdmission admission = new JobAdmission(seen, jobs.rights());
    JobRequest checked =
        admission.check(Job.submitted(asked.nextJob(), request, now, 0)).job().request();
    boolean isFull = Schedule.SHELF.names(seen, "").count() >= SCHEDULES_MAX;
    admission.registerImages(jobs.store());
    return jobs.store()
        .change(draft -> {
          Jobs.requireActive(draft, request.cluster());
          Optional<Schedule> old = draft.on(Schedule.SHELF, name);
          if (old.isEmpty() && isFull) {
            throw EcsException.client(
                "A store has at most %d schedules. Delete one with 'ordinal batch unschedule'.",
                SCHEDULES_MAX);
          } else if (old.isPresent() && !old.get().job().cluster().equals(request.cluster())) {
            throw EcsException.client(
                "Another cluster has a schedule %s. Choose another name.", name);
          }
          old.ifPresent(each -> jobs.requireOwner("schedule " + name, each.job()));
          old.ifPresent(each -> checkVolumes(draft, each.job(), checked));
          Schedule next = old.orElse(asked).changed(timing, checked, now);
          draft.put(Schedule.SHELF, name, next);
          return next;
        });
  }

  private static void checkVolumes(Catalog seen, JobRequest before, JobRequest after) {
    List<VolumeUse> replaced =
        seen.definition(before.taskDefinition()).map(before::volumeUse).stream().toList();
    seen.definition(after.taskDefinition())
        .ifPresent(
            next -> VolumeRows.check(seen, after.cluster(), after.volumeUse(next), replaced));
  }

  /** Deletes a schedule. Its jobs go on. */
  public Schedule delete(String name) {
    return jobs.store()
        .change(draft -> {
          Schedule old = known(draft, name);
          jobs.requireOwner("schedule " + name, old.job());
          draft.delete(Schedule.SHELF, name);
          return old;
        });
  }

  static Schedule known(Catalog seen, String name) {
    return seen.on(Schedule.SHELF, JobRequest.checkedName(name))
        .orElseThrow(() ->
            EcsException.client("There is no schedule %s; see 'ordinal batch schedules'.", name));
  }

  static void deleteIfUnchanged(Draft draft, Schedule schedule) {
    if (draft.on(Schedule.SHELF, schedule.name()).equals(Optional.of(schedule))) {
      draft.delete(Schedule.SHELF, schedule.name());
    }
  }

  /** Returns the runs of a schedule that are not archived. */
  static List<Job> runs(Catalog live, Schedule schedule) {
    // The century of their dates keeps most other jobs out of the range that is read.
    String prefix = schedule.nextJob().substring(0, schedule.name().length() + "-20".length());
    return JobRows.heads(live, prefix).filter(schedule::hasRun).toList();
  }

  /**
   * Throws {@link EcsException} if one of these ended jobs would run again beside another run of
   * its schedule.
   */
  static void requireNoOverlap(Catalog live, List<Job> again) {
    for (Job job : again) {
      Optional<Job> other =
          Optional.ofNullable(job.schedule())
              .flatMap(name -> live.on(Schedule.SHELF, name))
              .filter(schedule ->
                  schedule.hasRun(job) && schedule.timing().overlap() != Schedule.Overlap.ALLOW)
              .flatMap(schedule ->
                  Stream.concat(
                          runs(live, schedule).stream().filter(run -> !run.isOver()),
                          again.stream().filter(schedule::hasRun))
                      .filter(run -> !run.name().equals(job.name()))
                      .findFirst());
      if (other.isPresent()) {
        throw EcsException.client(
            "Job %s cannot run beside %s, because their schedule allows no overlap. Wait for that"
                + " job.",
            job.name(), other.get().name());
      }
    }
  }
}
