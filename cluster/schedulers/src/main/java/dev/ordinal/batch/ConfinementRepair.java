package dev.ordinal.batch;

import com.google.common.collect.Streams;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.batch.model.StoredRequest;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.workload.JobConfinement;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Repairs the limits of teams in the rows that older programs have written. Release 0.6.0 stores no
 * copy of them, and earlier ones drop them.
 */
final class ConfinementRepair {
  private ConfinementRepair() {}

  /** Holds the request of a schedule as it is stored. */
  record StoredSchedule(JobRequest job) {}

  static void run(Clusters store, Catalog seen) {
    change(
        store,
        Streams.concat(Job.SHELF.names(seen, ""), JobConfinement.SHELF.names(seen, ""))
            .filter(job -> isDue(seen, job))
            .distinct()
            .toList(),
        ConfinementRepair::repairJob);
    change(
        store,
        seen.all(Schedule.SHELF).stream()
            .map(Schedule::name)
            .filter(name -> lacksCopy(seen, name))
            .toList(),
        (draft, name) ->
            draft
                .on(Schedule.SHELF, name)
                .ifPresent(each -> draft.put(Schedule.SHELF, name, each)));
  }

  private static void change(Clusters store, List<String> names, BiConsumer<Draft, String> repair) {
    Jobs.inBatches(
        names,
        _ -> 1,
        batch -> store.change(draft -> draft.changeSome(batch, repair)),
        Jobs.Progress.NONE);
  }

  /** Returns whether the row of a job and that of its limits disagree. */
  static boolean isDue(Catalog seen, String name) {
    Optional<Job> job = JobRows.head(seen, name);
    if (job.isEmpty()) {
      // An unreadable job keeps its limits.
      return row(seen, Job.SHELF, name).isEmpty()
          && row(seen, JobConfinement.SHELF, name).isPresent();
    }
    return !seen.on(JobConfinement.SHELF, name)
        .equals(
            job.get()
                .request()
                .confinement()
                .map(each -> new JobConfinement(job.get().submittedAt(), each)));
  }

  /** Empty also if the name is not valid, as that of a row in a folder. */
  private static Optional<Row> row(Catalog seen, Shelf<?> shelf, String name) {
    return shelf
        .tolerating(seen, name, () -> Optional.of(shelf.key(name)))
        .flatMap(seen.view()::get);
  }

  private static void repairJob(Draft draft, String name) {
    Optional<Job> confined = JobRows.head(draft, name).flatMap(job -> withLimits(draft, job));
    confined.ifPresentOrElse(
        job -> JobRows.putHead(draft, job), () -> draft.delete(JobConfinement.SHELF, name));
  }

  /** Empty unless it is the job of a team. */
  private static Optional<Job> withLimits(Catalog seen, Job job) {
    JobRequest request = job.request();
    return request
        .confinement()
        .or(() -> JobConfinement.of(seen, job.name(), job.submittedAt()))
        .map(each -> job.withRequest(request.with(request.optionsOrNone().withConfinement(each))));
  }

  static boolean lacksCopy(Catalog seen, String schedule) {
    return row(seen, Schedule.SHELF, schedule)
        .flatMap(row -> seen.documents().tryReadPart(row, StoredSchedule.class))
        .map(StoredSchedule::job)
        .filter(request ->
            request.confinement().isPresent()
                && !StoredRequest.variables(request).containsKey(Confinement.VARIABLE))
        .isPresent();
  }
}
