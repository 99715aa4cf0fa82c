package dev.ordinal.console.view;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch job.
 *
 * @param state WAITING, RUNNING, or the name of its result
 * @param failures the number of its tasks that have failed, including retried ones
 */
public record JobLine(
    String name,
    String group,
    String definition,
    String state,
    int count,
    int succeeded,
    int running,
    int failures,
    int priority,
    boolean gang,
    Moment submittedAt,
    @Nullable End end) {
  /** A job, and whether it has not ended while no job scheduler runs. */
  public record Detail(JobLine job, boolean lacksScheduler) {
    public static Detail of(Catalog catalog, JobState job) {
      boolean hasScheduler =
          catalog.schedulers().stream().anyMatch(each -> each.scheduler().equals(Job.SCHEDULER));
      return new Detail(JobLine.of(job), !job.job().isOver() && !hasScheduler);
    }
  }

  /** The jobs of a cluster with this text in their names, the newest first. */
  public static Paged<JobLine> find(Catalog catalog, String cluster, SearchText text, long offset) {
    List<JobState> jobs =
        JobRows.all(catalog, "")
            .filter(
                job -> job.job().wish().cluster().equals(cluster) && text.isIn(job.job().name()))
            .sorted(
                Comparator.comparingLong((JobState job) -> job.job().submittedAt().millis())
                    .reversed())
            .toList();
    return Paged.of(jobs, offset).map(JobLine::of);
  }

  private static JobLine of(JobState state) {
    Job job = state.job();
    return new JobLine(
        job.name(),
        job.group(),
        TaskLine.definition(job.wish().taskDefinition()),
        state.status().name(),
        job.wish().count(),
        state.count(JobTask.State.SUCCEEDED),
        state.count(JobTask.State.STARTED),
        state.failures(),
        job.wish().priority(),
        job.wish().gang(),
        job.submittedAt(),
        job.end());
  }
}
