package dev.ordinal.batch;

import com.google.common.collect.Maps;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.kit.QueueOutlet;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceScans;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.diagnosis.ClusterEvidence;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.TaskDiagnosis;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.JobWaits;
import dev.ordinal.manager.inspect.PoolFindings;
import dev.ordinal.manager.inspect.ReservationFindings;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives {@code cluster why} the reason that {@code batch explain} prints. */
public final class JobDiagnosis implements JobWaits {
  @Override
  public long count(Catalog catalog) {
    return JobRows.count(catalog);
  }

  @Override
  public Optional<Diagnosis> diagnose(Catalog catalog, String cluster, String name, Moment now) {
    return JobRows.find(catalog, name)
        .filter(state -> state.job().request().cluster().equals(cluster) && state.job().isOpen())
        .filter(state -> unstarted(state) > 0)
        .map(state -> findings(catalog, state, now).after(summary(state)));
  }

  @Override
  public Optional<String> summary(Catalog catalog, String cluster, String name) {
    return JobRows.find(Archive.including(catalog), name)
        .filter(state -> state.job().request().cluster().equals(cluster))
        .map(JobDiagnosis::progress);
  }

  private static String progress(JobState state) {
    Job job = state.job();
    End end = job.outcome().orElse(null);
    String done =
        "%d of %s done"
            .formatted(
                state.count(JobTask.State.SUCCEEDED), Phrases.count(job.request().count(), "task"));
    return "Job %s is %s: %s."
        .formatted(
            job.name(),
            state.status(),
            end == null || end.reason().isEmpty() ? done : end.reason());
  }

  /** Returns a warning for each of these jobs that has a task on an instance without an agent. */
  static List<String> warnings(Catalog catalog, String cluster, List<JobState> jobs) {
    Set<String> groups =
        jobs.isEmpty()
            ? Set.of()
            : InstanceScans.tasksWithoutAgent(catalog, cluster)
                .map(Placed::group)
                .collect(Collectors.toSet());
    return jobs.stream()
        .map(JobState::job)
        .filter(job -> !job.isOver() && groups.contains(job.group()))
        .map(job ->
            "%s has a task whose agent is away; see 'ordinal cluster why %1$s'"
                .formatted(job.name()))
        .toList();
  }

  @Override
  public Map<String, QueueLength> queues(Catalog catalog) {
    return JobRows.all(catalog, "")
        .filter(state -> state.job().isOpen() && state.count(JobTask.State.WAITING) > 0)
        .collect(
            Collectors.toMap(
                state -> state.job().request().cluster(),
                state ->
                    new QueueLength(
                        1, state.count(JobTask.State.WAITING), state.job().submittedAt()),
                QueueLength::plus));
  }

  @Override
  public Stream<UnmetDemand.Tasks> demand(Catalog catalog, String cluster) {
    JobResolver resolver = new JobResolver();
    return JobRows.all(catalog, "")
        .filter(state ->
            state.job().isOpen()
                && state.job().request().cluster().equals(cluster)
                && unstarted(state) > 0)
        .sorted(Comparator.comparingLong(state -> state.job().submittedAt().millis()))
        .flatMap(state -> resolver.resolve(catalog, state).stream())
        .flatMap(ResolvedJob::demand);
  }

  @Override
  public Map<Touched.Name, Long> withoutScheduler(Catalog catalog) {
    Map<Touched.Name, Long> waiting =
        JobRows.all(catalog, "")
            .filter(state ->
                state.job().customScheduler() != null
                    && state.job().isOpen()
                    && state.count(JobTask.State.WAITING) > 0)
            .collect(
                Collectors.groupingBy(
                    state ->
                        new Touched.Name(state.job().request().cluster(), state.job().scheduler()),
                    HashMap::new,
                    Collectors.counting()));
    QueueOutlet.all(catalog)
        .filter(queue -> catalog.cluster(queue.cluster()).filter(Cluster::isActive).isPresent())
        .forEach(queue ->
            waiting.merge(
                new Touched.Name(queue.cluster(), queue.scheduler()),
                new QueueOutlet(catalog, queue).size(),
                Long::sum));
    return Maps.filterKeys(
        waiting, each -> !new CustomSchedulers(catalog, each.cluster()).isPresent(each.name()));
  }

  @Override
  public Optional<Diagnosis> diagnoseQueue(Catalog catalog, String cluster, String scheduler) {
    return new CustomSchedulers(catalog, cluster).diagnoseQueue(scheduler);
  }

  private static String summary(JobState state) {
    return "Job %s has %s left to start."
        .formatted(state.job().name(), Phrases.count(unstarted(state), "task"));
  }

  private static int unstarted(JobState state) {
    return state.count(JobTask.State.WAITING) + state.count(JobTask.State.HELD);
  }

  private static Diagnosis findings(Catalog catalog, JobState state, Moment now) {
    Job job = state.job();
    String cluster = job.request().cluster();
    List<Diagnosis> found = new ArrayList<>();
    if (catalog.schedulers().stream().noneMatch(each -> each.scheduler().equals(Job.SCHEDULER))) {
      found.add(
          Diagnosis.of(
              Diagnosis.Cause.NO_SCHEDULER,
              "No job scheduler is running. Start one with 'ordinal batch run'."));
    }
    if (state.count(JobTask.State.HELD) > 0) {
      found.add(Diagnosis.of(Diagnosis.Cause.STARTING, Lines.held(job)));
    }
    CustomSchedulers.diagnose(catalog, state).ifPresent(found::add);
    Forecast.of(catalog, cluster, now)
        .turn(job.name())
        .flatMap(turn ->
            turn.reason()
                .map(reason ->
                    new ReservationFindings(catalog, cluster)
                        .diagnose(job.group(), reason, rules -> rules.to(turn.request()))))
        .ifPresent(found::add);
    ClusterEvidence evidence = new Inspector(catalog, now).evidence(cluster);
    TaskDiagnosis.mostTelling(catalog.groupFrom(cluster, job.group(), ""), evidence)
        .ifPresent(found::add);
    if (state.paused() > 0) {
      found.add(
          new ReservationFindings(catalog, cluster)
              .diagnose(job.group(), new WaitReason.Failing()));
    }
    return found.stream()
        .reduce(Diagnosis::and)
        .orElse(Diagnosis.of(Diagnosis.Cause.STARTING, "Nothing is wrong so far."));
  }

  /** Returns why a job would not fit its cluster even if nothing else ran, and pools grew. */
  public static Optional<String> whyItNeverFits(Catalog seen, JobState state) {
    return whyItNeverFits(seen, state, new PoolFindings(seen, state.job().request().cluster()));
  }

  /** The same with the findings that the jobs of its cluster share. */
  public static Optional<String> whyItNeverFits(Catalog seen, JobState state, PoolFindings pools) {
    JobRequest request = state.job().request();
    return new JobResolver()
        .resolve(seen, state)
        .flatMap(it ->
            EmptyCluster.probe(
                seen,
                request.cluster(),
                it.need(),
                it.task().rules(),
                request.gang() ? request.count() : 1))
        .filter(_ -> !pools.isHelped(state.job().group()))
        .map(WaitWords::line);
  }
}
