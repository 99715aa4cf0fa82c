package dev.ordinal.console.cluster.view;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.console.view.Paged;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.placement.TaskSize;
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
    String share,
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
  /**
   * A job, and whether it has not ended while no job scheduler runs.
   *
   * @param size what each task gets, as far as the job names it
   * @param advice which size would have been enough, once it has ended
   */
  public record Detail(
      JobLine job, boolean lacksScheduler, TaskSize size, @Nullable String advice) {
    public static Detail of(Catalog catalog, JobState job) {
      boolean hasScheduler =
          catalog.schedulers().stream().anyMatch(each -> each.scheduler().equals(Job.SCHEDULER));
      return new Detail(
          JobLine.of(job),
          !job.job().isOver() && !hasScheduler,
          job.job().request().settingsOrNone().size(),
          job.job().isOver()
              ? TaskSelection.sizeAdvice(catalog, job.job().request().cluster(), job.job().name())
                  .orElse(null)
              : null);
    }
  }

  /** The jobs of a cluster, the newest first. */
  public static List<JobState> all(Catalog catalog, String cluster) {
    return JobRows.all(catalog, "")
        .filter(state -> state.job().request().cluster().equals(cluster))
        .sorted(Comparator.comparingLong(state -> -state.job().submittedAt().millis()))
        .toList();
  }

  /** One page of those with this text in their names. */
  public static Paged<JobLine> find(List<JobState> all, SearchText text, long offset) {
    return Paged.of(all.stream().filter(state -> text.isIn(state.job().name())).toList(), offset)
        .map(JobLine::of);
  }

  static JobLine of(JobState state) {
    Job job = state.job();
    return new JobLine(
        job.name(),
        job.group(),
        job.request().share(),
        TaskLine.definition(job.request().taskDefinition()),
        state.status().name(),
        job.request().count(),
        state.count(JobTask.State.SUCCEEDED),
        state.count(JobTask.State.STARTED),
        state.failures(),
        job.shownPriority(),
        job.request().gang(),
        job.submittedAt(),
        job.outcome().orElse(null));
  }
}
