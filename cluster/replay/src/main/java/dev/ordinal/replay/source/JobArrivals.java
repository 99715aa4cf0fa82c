package dev.ordinal.replay.source;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Terms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tasks of a job arrive when it is submitted. A retry arrives as a new task. */
final class JobArrivals {
  /** A gang waits under the number of its first task. */
  private static final String GANG = "0";

  private final TaskLog log;
  private final Demands demands;

  /** The jobs that have not ended, by name. */
  private final Map<String, TaskLog.Request> open = new HashMap<>();

  /** The slices that had begun before their job's row was seen, so before the span. */
  private final Map<String, List<JobTask>> earlySlices = new HashMap<>();

  JobArrivals(TaskLog log, Demands demands) {
    this.log = log;
    this.demands = demands;
  }

  void job(Job job, long now) {
    if (!job.isOpen()) {
      ended(job.name());
    } else if (open.containsKey(job.name())) {
      arrive(job.name(), 0, job.parts(), now);
    } else {
      JobRequest wish = job.request();
      if (!wish.optionsOrNone().dependencies().isEmpty() || wish.optionsOrNone().sequential()) {
        log.count("Jobs whose dependencies are not modelled", job.name());
      }
      if (wish.deadlineSeconds() > 0) {
        log.count("Jobs whose deadline is not modelled", job.name());
      }
      TaskDefinition definition = demands.definition(wish.taskDefinition());
      Demand demand =
          Demands.of(
              Needs.of(definition.with(job.overrides(0, definition))), definition, List.of());
      open.put(
          job.name(),
          new TaskLog.Request(
              job.scheduler(),
              "share:" + wish.share(),
              wish.entitlement().priority(),
              demand,
              terms(job)));
      for (int index = 0; index < job.sliceCount(); index++) {
        List<JobTask> begun = earlySlices.remove(job.name() + "." + index);
        arrive(job.name(), index, begun == null ? Slice.of(job, index).parts() : begun, now);
      }
    }
  }

  /**
   * A custom scheduler gets the tags that it had, so it learns no duration that it did not know.
   */
  private static Terms terms(Job job) {
    JobRequest wish = job.request();
    return new Terms(
        wish.gang() ? wish.count() : 1,
        wish.share(),
        job.entitlement().precedence(),
        Optional.ofNullable(wish.limits()).map(TaskLimits::runSeconds).orElse(null),
        wish.optionsOrNone().tags().stream()
            .filter(tag -> !tag.key().startsWith(JobOptions.OWN_TAGS))
            .toList(),
        job.customScheduler() == null);
  }

  /** Makes the tasks that wait at these places the gang of a job that is about to arrive. */
  void adopt(String job, List<TaskLog.Place> places) {
    places.forEach(place -> log.move(place, new TaskLog.Place(Job.GROUP + job, GANG)));
  }

  void earlySlice(String row, Slice.Stored slice) {
    earlySlices.put(row, slice.parts());
  }

  /** The name of the row is {@code JOB.INDEX}. */
  void slice(String row, Slice.Stored slice, long now) {
    int dot = row.lastIndexOf('.');
    arrive(
        row.substring(0, Math.max(0, dot)),
        Integer.parseInt(row.substring(dot + 1)),
        slice.parts(),
        now);
  }

  void ended(String job) {
    open.remove(job);
    log.withdrawAll(Job.GROUP + job);
  }

  /** The request of the task's job, if it has one that is open. */
  Optional<TaskLog.Request> requestOf(Task task) {
    return Job.nameIn(task.group()).map(open::get);
  }

  Attempt.End endOf(Task task) {
    if (requestOf(task).isPresent()
        && String.valueOf(task.progress().stoppedReason()).startsWith(Task.OVER_LIMIT)) {
      return Attempt.End.GIVEN_UP;
    }
    return wasPreempted(task) ? Attempt.End.INTERRUPTED : Attempt.End.COMPLETED;
  }

  /** Whether the task has stopped because a scheduler told it to, while its job goes on. */
  private boolean wasPreempted(Task task) {
    return requestOf(task).isPresent()
        && (task.progress().wasPreempted()
            || String.valueOf(task.progress().stoppedReason())
                .startsWith(Job.STOPPED_BY_SCHEDULER));
  }

  TaskLog.Place placeOf(Task task) {
    boolean isOfGang = requestOf(task).filter(each -> each.terms().count() > 1).isPresent();
    return new TaskLog.Place(
        task.group(),
        isOfGang ? GANG : TaskSettings.numberOf(task).map(String::valueOf).orElse(task.id()));
  }

  private void arrive(String job, int slice, List<JobTask> parts, long now) {
    TaskLog.Request request = open.get(job);
    if (request != null && request.terms().count() > 1) {
      if (parts.stream().allMatch(part -> part.is(JobTask.State.WAITING))) {
        log.arrive(new TaskLog.Place(Job.GROUP + job, GANG), request, now);
      }
      return;
    }
    for (int index = 0; request != null && index < parts.size(); index++) {
      if (parts.get(index).is(JobTask.State.WAITING)) {
        log.arrive(
            new TaskLog.Place(Job.GROUP + job, String.valueOf(slice * Slice.TASKS_MAX + index)),
            request,
            now);
      }
    }
  }
}
