package dev.ordinal.batch;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.Shape;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Submits, cancels and deletes the jobs in a store. */
public record Jobs(ClusterStore store, InstantSource clock) {
  /** Of one store. Every manager and scheduler keeps them in memory. */
  static final int JOBS_MAX = 200_000;

  /**
   * Of one transaction, because more jobs or tasks would too often conflict with their progress.
   */
  private static final int ROWS_MAX = 200;

  /** Hears how far a change of many jobs has come. */
  public interface Progress {
    Progress NONE = (_, _) -> {};

    void reached(int done, int all);
  }

  /**
   * Adds a job to the queue of its cluster.
   *
   * @throws EcsException if the job exists, the cluster or task definition does not, or the store
   *     has too many jobs
   */
  public Job submit(String name, JobRequest wish) {
    requireRoom(store.current(), 1);
    return store.change(draft -> {
      Job job = checked(draft, Job.submitted(name, wish, now(), 0));
      add(draft, job);
      return job;
    });
  }

  /**
   * Checks many jobs for {@link #submitAll}, and keeps their order. It leaves out each job that
   * exists with the same request, so an interrupted submission can be repeated.
   *
   * @param wishes by name
   * @throws EcsException that names the first job that is not valid, or if they are too many
   */
  public List<Job> prepare(SequencedMap<String, JobRequest> wishes) {
    Catalog seen = store.current();
    requireRoom(
        seen, wishes.keySet().stream().filter(name -> JobRows.head(seen, name).isEmpty()).count());
    Moment now = now();
    List<Job> jobs = new ArrayList<>();
    wishes.forEach((name, wish) -> {
      try {
        Job job = checked(seen, Job.submitted(name, wish, now, jobs.size()));
        Optional<Job> known = JobRows.head(seen, name);
        if (known.isEmpty()) {
          jobs.add(job);
        } else if (!known.get().wish().equals(job.wish())) {
          throw EcsException.client("A different job has this name already.");
        }
      } catch (EcsException | IllegalArgumentException invalid) {
        throw EcsException.client(
            "Nothing was submitted, because of job %s: %s",
            name, String.valueOf(invalid.getMessage()));
      }
    });
    return jobs;
  }

  /** Adds {@linkplain #prepare prepared} jobs to their queues, in several transactions. */
  public void submitAll(List<Job> jobs, Progress progress) {
    inBatches(jobs, _ -> 1, Jobs::add, progress);
  }

  private static void add(Draft draft, Job job) {
    requireNew(draft, job.name());
    draft.put(Job.SHELF, job.name(), job);
  }

  /** No transaction checks this, so that submissions do not conflict with each other. */
  private static void requireRoom(Catalog seen, long more) {
    long stored = JobRows.count(seen);
    if (more > 0 && stored + more > JOBS_MAX) {
      throw EcsException.client(
          "A store holds at most %d jobs. It has %d, and cannot take %d more."
              + " Delete those that have ended with 'ordinal batch clean'.",
          JOBS_MAX, stored, more);
    }
  }

  private static void requireNew(Catalog seen, String name) {
    if (JobRows.head(seen, name).isPresent()) {
      throw EcsException.client("There is a job %s already.", name);
    }
  }

  /** Returns the job with the ARN of its definition, if its tasks are valid. */
  private static Job checked(Catalog seen, Job job) {
    JobRequest wish = job.wish();
    requireActive(seen, wish.cluster());
    TaskDefinition definition =
        seen.definition(wish.taskDefinition())
            .filter(TaskDefinition::isActive)
            .orElseThrow(() ->
                EcsException.client(
                    "There is no active task definition %s.", wish.taskDefinition()));
    // The last task has the longest overrides.
    TaskTemplate _ =
        JobItems.template(
            new Candidate(JobState.of(job), Shape.of(job, definition)), wish.count() - 1);
    return Job.submitted(
        job.name(), wish.of(definition.taskDefinitionArn()), job.submittedAt(), job.position());
  }

  /** What would happen if this job were submitted now. Writes nothing. */
  public Forecast tryOut(String name, JobRequest wish) {
    Catalog seen = store.current();
    JobState job = JobState.of(checked(seen, Job.submitted(name, wish, now(), 0)));
    requireNew(seen, name);
    requireRoom(seen, 1);
    return Forecast.of(
        seen, wish.cluster(), Stream.concat(JobRows.all(seen, ""), Stream.of(job)), now());
  }

  /** Returns a job; throws {@link EcsException} if it does not exist. */
  public JobState job(String name) {
    return known(store.current(), name);
  }

  static JobState known(Catalog seen, String name) {
    return JobRows.find(seen, JobRequest.checkedName(name))
        .orElseThrow(() -> EcsException.client("There is no job %s.", name));
  }

  /** Cancels a job and stops its tasks. A finished job stays as it is. */
  public JobState cancel(String name) {
    cancelAll(List.of(job(name)), Progress.NONE);
    return job(name);
  }

  /** The same for many. Waiting jobs go first, or they would start in the room of the others. */
  public void cancelAll(List<JobState> jobs, Progress progress) {
    End end = new End(End.Result.CANCELLED, "", now());
    inBatches(
        jobs,
        _ -> 1,
        (draft, each) ->
            openSlice(draft, each.job())
                .filter(first -> first.parts().stream().noneMatch(JobTask::isPresent))
                .ifPresent(first -> JobRows.put(draft, first, first.ended(end))),
        progress);
    Catalog seen = store.latest();
    List<Slice> running =
        jobs.stream().flatMap(each -> openSlice(seen, each.job()).stream()).toList();
    inBatches(
        running,
        each -> each.parts().size(),
        (draft, each) ->
            openSlice(draft, each.job())
                .ifPresent(first -> JobRows.put(draft, first, first.ended(end))),
        progress);
    stopRemains(jobs);
  }

  /** The first slice of a job as it is now, unless the job has ended. */
  private static Optional<Slice> openSlice(Catalog seen, Job job) {
    return JobRows.slice(seen, new Slice.Id(job.name(), 0)).filter(first -> !first.job().isOver());
  }

  /** Stops what still runs of large jobs that have ended. A scheduler would do the same. */
  private void stopRemains(List<JobState> jobs) {
    Catalog seen = store.latest();
    List<Slice> running =
        jobs.stream()
            .filter(each -> each.job().isLarge())
            .flatMap(each -> JobRows.find(seen, each.job().name()).stream())
            .flatMap(each -> each.begun().stream())
            .filter(slice -> slice.job().isOver() && slice.count(JobTask.State.STARTED) > 0)
            .toList();
    inBatches(
        running,
        slice -> slice.parts().size(),
        (draft, slice) -> {
          if (JobRows.isUnchanged(draft, slice)) {
            JobRows.put(draft, slice, slice.stopped());
          }
        },
        Progress.NONE);
  }

  /** Deletes these finished jobs, so that their names can be used again. */
  public void forget(List<JobState> ended, Progress progress) {
    stopRemains(ended);
    inBatches(
        ended,
        each -> 1 + each.begun().size(),
        (draft, each) ->
            JobRows.head(draft, each.job().name())
                .filter(job -> job.isOver() && job.equals(each.job()))
                .ifPresent(job -> JobRows.delete(draft, job)),
        progress);
  }

  private <T> void inBatches(
      List<T> items, ToIntFunction<T> rows, BiConsumer<Draft, T> change, Progress progress) {
    int done = 0;
    while (done < items.size()) {
      List<T> batch = firstBatch(items.subList(done, items.size()), rows);
      done += store.change(draft -> draft.changeSome(batch, change));
      progress.reached(done, items.size());
    }
  }

  /**
   * The items for the next transaction. It takes fewer if their rows are large.
   *
   * @param rows about how many jobs, slices or tasks the change of an item writes at most
   */
  private static <T> List<T> firstBatch(List<T> items, ToIntFunction<T> rows) {
    int sum = rows.applyAsInt(items.getFirst());
    for (int count = 1; count < items.size(); count++) {
      sum += rows.applyAsInt(items.get(count));
      if (sum > ROWS_MAX) {
        return items.subList(0, count);
      }
    }
    return items;
  }

  /** Changes the queue settings of a cluster. */
  public Queue change(String cluster, UnaryOperator<Queue> change) {
    return store.change(draft -> {
      requireActive(draft, cluster);
      Queue before = draft.on(Queue.SHELF, cluster).orElse(Queue.USUAL);
      Queue after = change.apply(before);
      if (!after.equals(before)) {
        draft.put(Queue.SHELF, cluster, after);
      }
      return after;
    });
  }

  private static void requireActive(Catalog seen, String cluster) {
    var _ =
        seen.cluster(cluster).filter(Cluster::isActive).orElseThrow(EcsException::clusterNotFound);
  }

  Moment now() {
    return new Moment(clock.millis());
  }
}
