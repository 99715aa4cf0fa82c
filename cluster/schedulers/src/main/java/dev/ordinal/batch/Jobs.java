package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.Cancellation;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.EndReview;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.SharedCommits;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Submits, cancels and deletes the jobs in a store, for a caller with these rights. */
public record Jobs(Clusters store, InstantSource clock, Rights rights) {
  /**
   * The most jobs of one store, without the archived ones. Every manager and scheduler keeps them
   * in memory.
   */
  static final int JOBS_MAX = 200_000;

  /**
   * The most jobs or tasks of one transaction. More would too often conflict with their progress.
   */
  private static final int ROWS_MAX = 200;

  /** Serves a program that uses the store itself, so that the store checks its rights. */
  public Jobs(Clusters store, InstantSource clock) {
    this(store, clock, Rights.ALL);
  }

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
  public Job submit(String name, JobRequest request) {
    JobAdmission admission = new JobAdmission(store.current(), rights);
    Job job = admission.check(Job.submitted(name, request, now(), 0)).job();
    requireRoom(1);
    admission.registerImages(store);
    submitAll(List.of(job), Progress.NONE);
    return job;
  }

  /**
   * Adds a job that has a stored definition and no dependencies. With a mirror it asks the store
   * only once, because the commit validates what the checks have read.
   *
   * @param name a generated one. If the archive has it, the error only says that the store has
   *     refused
   */
  @Internal
  public Job submitIndependent(String cluster, String name, Function<Catalog, JobRequest> request) {
    Key row = Job.SHELF.key(name);
    Function<Draft, Job> addition =
        draft -> {
          Job asked = Job.submitted(name, request.apply(draft), now(), 0);
          Job job = new JobAdmission(draft, rights).check(asked).job();
          requireRoom(1);
          requireAbsent(draft, name);
          draft.writes().require(Guard.absent(ArchiveKeys.of(row)));
          draft.put(Job.SHELF, job.name(), job);
          return job;
        };
    return SharedCommits.create(store, cluster, row, addition);
  }

  /**
   * Checks many jobs for {@link #submitAll}, and keeps their order. It leaves out each job that
   * exists with the same request, so an interrupted submission can be repeated.
   *
   * @param requests by name
   * @throws EcsException that names the first job that is not valid, or if they are too many
   */
  public List<Job> prepare(SequencedMap<String, JobRequest> requests) {
    return new BulkSubmission(this, requests, false).prepare();
  }

  /** Adds {@linkplain #prepare prepared} jobs to their queues, in several transactions. */
  public void submitAll(List<Job> jobs, Progress progress) {
    Reruns reruns = new Reruns(store.latest(), jobs);
    Clusters writer = jobs.stream().anyMatch(Reruns::isRerun) ? DirectStore.beside(store) : store;
    inBatches(
        jobs,
        job -> 1 + job.dependsOn().size(),
        batch -> writer.change(draft -> addSome(draft, batch, reruns)),
        progress);
  }

  private int addSome(Draft draft, List<Job> jobs, Reruns reruns) {
    Catalog live = store.latest();
    Catalog all = Archive.including(draft);
    List<Job.Id> dependencies = jobs.stream().flatMap(job -> job.dependsOn().stream()).toList();
    Set<Job.Id> added = jobs.stream().map(Job::id).collect(Collectors.toSet());
    Predicate<Job.Id> isUnfinished =
        id -> added.contains(id) || Dependencies.isUnfinished(live, id);
    JobRows.prefetch(all, jobs.stream().map(Job::name));
    JobRows.prefetch(live, dependencies.stream().map(Job.Id::name));
    JobRows.prefetch(all, dependencies.stream().filter(isUnfinished.negate()).map(Job.Id::name));
    var _ = draft.view().getAll(dependencies.stream().map(Dependencies::key).toList());
    JobArchive.prefetch(
        draft,
        jobs.stream()
            .filter(Reruns::isRerun)
            .flatMap(job -> JobRows.head(all, job.name()).stream())
            .filter(Job::isOver));
    return draft.changeSome(
        jobs,
        (own, job) -> {
          requireActive(own, job.request().cluster());
          Dependencies.pin(own, job, isUnfinished);
          if (Reruns.isRerun(job)) {
            reruns.replace(own, job);
          } else {
            add(own, job);
          }
        });
  }

  static void add(Draft draft, Job job) {
    requireNew(draft, job.name());
    draft.put(Job.SHELF, job.name(), job);
  }

  /**
   * Refuses more jobs than a store holds. No transaction checks this, so that submissions do not
   * conflict with each other.
   */
  void requireRoom(int more) {
    long stored =
        store instanceof ClusterStore mirrored
            ? mirrored.jobCount()
            : store.client().snapshot().count(Job.SHELF.range());
    requireRoom(stored, more);
  }

  static void requireRoom(long stored, int more) {
    if (more > 0 && stored + more > JOBS_MAX) {
      throw EcsException.client(
          "A store holds at most %d jobs. It has %d, and cannot take %d more."
              + " Wait for some to end, or delete ended ones with 'ordinal batch clean'.",
          JOBS_MAX, stored, more);
    }
  }

  static void requireNew(Catalog seen, String name) {
    requireAbsent(Archive.including(seen), name);
  }

  private static void requireAbsent(Catalog seen, String name) {
    if (JobRows.head(seen, name).isPresent()) {
      throw EcsException.client("There is a job %s already.", name);
    }
  }

  /** What would happen if this job were submitted now. Writes nothing. */
  public Forecast tryOut(String name, JobRequest request) {
    Catalog seen = store.current();
    ResolvedJob job = new JobAdmission(seen, rights).check(Job.submitted(name, request, now(), 0));
    requireNew(seen, name);
    requireRoom(1);
    return Forecast.of(seen, request.cluster(), List.of(job), now());
  }

  /** Returns a job; throws {@link EcsException} if it does not exist. */
  public JobState job(String name) {
    return known(store.current(), name);
  }

  JobState known(Catalog seen, String name) {
    rights.requireSome(ClusterRight.READ_CLUSTER);
    JobState state =
        JobRows.find(Archive.including(seen), JobRequest.checkedName(name))
            .orElseThrow(() -> EcsException.client("There is no job %s.", name));
    rights.require(ClusterRight.READ_CLUSTER, state.job().request().cluster());
    return state;
  }

  void requireWrite(JobState state) {
    requireOwner("job " + state.job().name(), state.job().request());
  }

  /** Requires the right to change a job or a schedule. */
  void requireOwner(String work, JobRequest request) {
    rights.in(Attribution.inCluster(request.cluster())).requireOwner(work, request.share());
  }

  Cancellation cancellation(Job job, String reason, boolean terminates) {
    JobRequest request = job.request();
    return new Cancellation(
        rights
            .in(request.cluster())
            .signed(reason, "cancelled by", request.confinement().isPresent()),
        terminates,
        rights.isAnonymous() ? null : rights.identity());
  }

  /**
   * Cancels a job and stops its tasks. It has ended when they have stopped. An ended job stays as
   * it is.
   */
  public JobState cancel(String name) {
    cancelAll(List.of(job(name)), Progress.NONE);
    return job(name);
  }

  /**
   * The same for many. Waiting jobs go first, or they would start in the capacity of the others.
   */
  public void cancelAll(List<JobState> jobs, Progress progress) {
    cancelAll(jobs, "", progress);
  }

  /** The same with a reason. */
  public void cancelAll(List<JobState> jobs, String reason, Progress progress) {
    jobs.forEach(this::requireWrite);

    Catalog before = store.latest();
    inBatches(
        jobs,
        _ -> 1,
        batch ->
            end(
                before,
                batch,
                reason,
                first -> first.parts().stream().noneMatch(JobTask::isPresent)),
        progress);
    Catalog seen = store.latest();
    List<JobState> running = new ArrayList<>();
    for (List<JobState> some : Iterables.partition(jobs, ROWS_MAX)) {
      JobRows.prefetch(seen, some.stream().map(each -> each.job().name()));
      some.stream().filter(each -> openSlice(seen, each.job()).isPresent()).forEach(running::add);
    }
    inBatches(
        running,
        each -> each.slice(0).parts().size(),
        batch -> end(before, batch, reason, _ -> true),
        progress);
    stopRemains(jobs);
  }

  /** Ends the first of these jobs, if their first slice qualifies, and returns their number. */
  private int end(Catalog before, List<JobState> jobs, String reason, Predicate<Slice> qualifies) {
    JobRows.prefetch(
        before,
        jobs.stream()
            .flatMap(each -> each.job().request().optionsOrNone().dependencies().stream())
            .map(Dependency::job));
    return store.change(draft -> {
      JobRows.prefetch(draft, jobs.stream().map(each -> each.job().name()));
      return draft.changeSome(
          jobs,
          (own, each) ->
              openSlice(own, each.job())
                  .filter(qualifies)
                  .ifPresent(first ->
                      JobRows.put(
                          own,
                          first,
                          cancelled(before, first, cancellation(first.job(), reason, true)))));
    });
  }

  /** Returns the first slice of a job after its cancellation. A large job is only ending then. */
  Slice cancelled(Catalog before, Slice stored, Cancellation cancellation) {
    Moment now = now();
    // A dependency may have failed first, although no scheduler has noticed that.
    Slice first =
        stored.job().request().optionsOrNone().dependencies().isEmpty()
            ? stored
            : Dependencies.reviewed(before, JobState.of(stored.job()), stored, now);
    return new EndReview(JobState.of(first.job()))
        .of(
            first
                .with(first.job().withCancellation(cancellation))
                .ending(new End(End.Result.CANCELLED, cancellation.reason(), now)),
            now);
  }

  /** The first slice of a job as it is now, unless the job has ended. */
  private static Optional<Slice> openSlice(Catalog seen, Job job) {
    return JobRows.slice(seen, new Slice.Id(job.name(), 0))
        .filter(
            first -> first.job().isOpen() && first.job().submittedAt().equals(job.submittedAt()));
  }

  /**
   * Stops what still runs of cancelled large jobs, or ends them if nothing does. A scheduler would
   * do the same.
   */
  void stopRemains(List<JobState> jobs) {
    Catalog seen = store.latest();
    Map<Slice, Slice> changes = new LinkedHashMap<>();
    jobs.stream()
        .filter(each -> each.job().isLarge())
        .flatMap(each -> JobRows.find(seen, each.job().name()).stream())
        .filter(each -> !each.job().isOpen())
        .forEach(state -> {
          if (state.job().ending() && state.present() == 0) {
            changes.put(state.slice(0), new EndReview(state).of(state.slice(0), now()));
          }
          state.begun().stream()
              .filter(slice -> slice.count(JobTask.State.STARTED) > 0)
              .forEach(slice -> changes.put(slice, slice.stopped()));
        });
    inBatches(
        List.copyOf(changes.entrySet()),
        change -> change.getKey().parts().size(),
        batch -> store.change(draft -> draft.changeSome(batch, Jobs::replace)),
        Progress.NONE);
  }

  private static void replace(Draft draft, Map.Entry<Slice, Slice> change) {
    if (JobRows.isUnchanged(draft, change.getKey())) {
      JobRows.put(draft, change.getKey(), change.getValue());
    }
  }

  /** Deletes the schedules of a cluster and cancels its jobs, if that cluster is deleted. */
  public void endWorkOfDeleted(String cluster) {
    Catalog seen = store.latest();
    if (seen.cluster(cluster).filter(each -> !each.isActive()).isPresent()) {
      inBatches(
          Schedules.of(seen, cluster),
          _ -> 1,
          batch -> store.change(draft -> draft.changeSome(batch, Schedules::deleteIfUnchanged)),
          Progress.NONE);
      cancelAll(
          JobRows.all(seen, "")
              .filter(each -> each.job().isOpen() && each.job().request().cluster().equals(cluster))
              .toList(),
          "its cluster was deleted",
          Progress.NONE);
    }
  }

  /** Deletes these ended jobs, so that their names can be used again. */
  public void forget(List<JobState> ended, Progress progress) {
    List<JobState> over = ended.stream().filter(each -> each.job().isOver()).toList();
    try {
      remove(over, JobArchive::deleteSome, progress);
    } catch (EcsException failure) {
      if (StoreErrors.isFull(failure)) {
        // A full store takes no outcome for a pin. The other jobs must go, to make room.
        Catalog seen = store.latest();
        remove(
            over.stream().filter(each -> !Dependencies.isPinned(seen, each.job())).toList(),
            JobArchive::deleteSome,
            progress);
      }
      throw failure;
    }
  }

  /** Moves these finished jobs to the archive. */
  void archive(List<JobState> ended) {
    remove(ended, JobArchive::moveSome, Progress.NONE);
  }

  private void remove(
      List<JobState> ended,
      BiFunction<Draft, List<JobState>, Integer> removeSome,
      Progress progress) {
    if (ended.isEmpty()) {
      return;
    }
    ended.forEach(this::requireWrite);
    stopRemains(ended);
    DirectStore direct = DirectStore.beside(store);
    inBatches(
        ended,
        each -> each.job().sliceCount(),
        batch -> direct.change(draft -> removeSome.apply(draft, batch)),
        progress);
    Catalog _ = store.current(); // A mirror has to include the change.
  }

  /** {@code commitSome} changes the first items of a batch, and returns their number. */
  static <T> void inBatches(
      List<T> items, ToIntFunction<T> rows, ToIntFunction<List<T>> commitSome, Progress progress) {
    int done = 0;
    while (done < items.size()) {
      List<T> batch = firstBatch(items.subList(done, items.size()), rows);
      done += commitSome.applyAsInt(batch);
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
      Queue before = Queue.of(draft, cluster);
      Queue after = change.apply(before);
      if (!after.equals(before)) {
        rights.requireAll(true);
        draft.put(Queue.SHELF, cluster, after);
      }
      return after;
    });
  }

  static void requireActive(Catalog seen, String cluster) {
    var _ =
        seen.cluster(cluster).filter(Cluster::isActive).orElseThrow(EcsException::clusterNotFound);
  }

  Moment now() {
    return new Moment(clock.millis());
  }
}
