package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns what the queue has decided into items for the engine. */
final class JobItems {
  private JobItems() {}

  /** Throws {@link EcsException} if the job's settings do not fit its definition. */
  static TaskTemplate template(Candidate candidate, int number, Moment queuedAt) {
    Job job = candidate.job();
    TaskDefinition definition = candidate.shape().definition();
    TaskLimits limits = job.wish().limits();
    return new TaskTemplate(
        job.wish().cluster(),
        definition,
        candidate.rules(),
        job.overrides(number, definition),
        job.name(),
        false,
        (limits == null ? TaskOptions.NONE : TaskOptions.tagged(limits.tags())).queuedAt(queuedAt),
        job.wish().entitlement());
  }

  /**
   * The item that starts tasks of a slice, and records that in its row.
   *
   * @param places the planned instance of each task, by number
   */
  static WorkItem item(Catalog seen, Candidate job, Slice slice, Map<Integer, String> places) {
    Map<Integer, String> ids = new HashMap<>();
    List<NewTask> tasks = new ArrayList<>();
    places.forEach((number, instance) -> {
      String id = TaskTemplate.id(slice.origin(number), 0);
      ids.put(number, id);
      tasks.add(
          new NewTask(
              template(job, number, queuedAt(seen, slice, number)),
              id,
              new Where.Planned(instance)));
    });
    return changing(slice, slice.started(ids), tasks).usingReservation(job.job().group());
  }

  /** A later attempt waits from the end of the one before. */
  private static Moment queuedAt(Catalog seen, Slice slice, int number) {
    String last = slice.part(number).task();
    return last == null
        ? slice.job().submittedAt()
        : Archive.including(seen)
            .tasks(slice.job().wish().cluster(), Stream.of(last))
            .findAny()
            .map(task -> task.progress().stoppedAt())
            .orElseGet(seen.documents()::now);
  }

  /** The item that replaces a slice and starts these tasks, unless the slice has changed. */
  static WorkItem changing(Slice before, Slice after, List<NewTask> tasks) {
    return WorkItem.of(before.job().name(), tasks)
        .onlyIf(now -> JobRows.isUnchanged(now, before))
        .writing((draft, _) -> JobRows.put(draft, before, after));
  }
}
