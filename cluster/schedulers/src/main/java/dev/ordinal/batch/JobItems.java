package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns what the queue has decided into items for the engine. */
final class JobItems {
  private JobItems() {}

  /** Throws {@link EcsException} if the job's settings do not fit its definition. */
  static TaskTemplate template(ResolvedJob resolved, int number) {
    return template(resolved, number, resolved.job().submittedAt(), Map.of());
  }

  private static TaskTemplate template(
      ResolvedJob resolved, int number, Moment queuedAt, Map<String, String> variables) {
    Job job = resolved.job();
    TaskDefinition definition = resolved.task().definition();

    return new TaskTemplate(
        job.request().cluster(),
        definition,
        resolved.rules(),
        job.overrides(number, definition, variables),
        job.name(),
        false,
        TaskOptions.tagged(tags(job.request())).queuedAt(queuedAt),
        job.entitlement());
  }

  /** Returns the request for all waiting tasks of a job. */
  static PreemptionRequest request(ResolvedJob job) {
    int next = job.state().waiting(1).getFirst();
    Slice slice = job.state().slice(Slice.Id.ofTask(job.name(), next).index());
    return new PreemptionRequest(
        job.job().group(),
        template(job, next),
        job.waiting(),
        job.job().request().gang(),
        Where.BEST,
        now -> JobRows.isUnchanged(now, slice));
  }

  private static List<Tag> tags(JobRequest request) {
    // The request has what the tags of Ordinal say, and its rights were checked.
    List<Tag> own =
        request.optionsOrNone().propagatesTags()
            ? request.optionsOrNone().tags().stream()
                .filter(tag -> !tag.key().startsWith(JobOptions.OWN_TAGS))
                .toList()
            : List.of();
    List<Tag> all = Tags.merged(own, request.taskOptions().taskTags());
    return request.confinement().map(each -> each.addTo(all)).orElse(all);
  }

  /**
   * The item that starts tasks of a slice, and records that in its row.
   *
   * @param places the planned instance of each task, by number
   * @param isFixed as in {@link Where.Planned}
   */
  static WorkItem item(
      Catalog seen, ResolvedJob job, Slice slice, Map<Integer, String> places, boolean isFixed) {
    Slice held = Dependencies.reviewed(seen, job.state(), slice, seen.documents().now());
    if (!held.waiting().containsAll(places.keySet())) {
      return changing(slice, held, List.of()); // A dependency has begun to run again.
    }
    Map<Integer, String> ids = new HashMap<>();
    List<NewTask> tasks = new ArrayList<>();
    GangAddresses gang = GangAddresses.of(seen, job, slice, places);
    places.forEach((number, instance) -> {
      String id = TaskTemplate.id(slice.origin(number), 0);
      ids.put(number, id);
      tasks.add(
          new NewTask(
              template(job, number, queuedAt(slice, number), gang.variables(slice, number)),
              id,
              new Where.Planned(instance, isFixed || gang.fixes(number))));
    });
    return changing(slice, slice.started(ids), tasks)
        .onlyIf(now -> Dependencies.areUnchanged(seen, now, slice.job()));
  }

  /** Returns since when a task waits. A later attempt does so from the end of the one before. */
  private static Moment queuedAt(Slice slice, int number) {
    return slice.part(number).endedAt().orElseGet(slice.job()::queuedAt);
  }

  /** The item that replaces a slice and starts these tasks, unless the slice has changed. */
  static WorkItem changing(Slice before, Slice after, List<NewTask> tasks) {
    return WorkItem.of(before.job().name(), tasks)
        .onlyIf(now -> JobRows.isUnchanged(now, before))
        .writing((draft, _) -> JobRows.put(draft, before, after));
  }
}
