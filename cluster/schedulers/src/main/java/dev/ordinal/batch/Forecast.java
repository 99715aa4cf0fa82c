package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.QueueForecast;
import dev.ordinal.engine.queue.QueueForecast.Prediction;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the scheduler would give each waiting job of a cluster in one state of the store.
 *
 * @param order the order ID of that state
 * @param turns by job, in the order of the queue
 */
public record Forecast(long order, SequencedMap<String, Prediction> turns) {
  /** Reads all jobs. */
  public static Forecast of(Catalog seen, String cluster, Moment now) {
    return of(seen, cluster, List.of(), now);
  }

  /** The same with jobs that are not submitted. */
  static Forecast of(Catalog seen, String cluster, List<ResolvedJob> more, Moment now) {
    return of(seen, cluster, JobRows.all(seen, ""), more, now);
  }

  /** The same as if the store had only the {@code stored} jobs. */
  static Forecast of(
      Catalog seen, String cluster, Stream<JobState> stored, List<ResolvedJob> more, Moment now) {
    Map<String, ResolvedJob> jobs = new LinkedHashMap<>();
    Consumer<ResolvedJob> add = job -> jobs.put(job.job().group(), job);
    JobResolver resolver = new JobResolver();
    more.forEach(add);
    stored
        .filter(each -> !each.job().isOver() && each.job().request().cluster().equals(cluster))
        .forEach(each -> resolver.resolve(seen, each).ifPresent(add));
    Backlog backlog = new Backlog();
    jobs.values().forEach(job -> job.entry().ifPresent(backlog::put));
    Dispatcher.Requests requests =
        work -> Optional.ofNullable(jobs.get(work.owner())).map(JobItems::request);

    SequencedMap<String, Prediction> turns = new LinkedHashMap<>();
    new QueueForecast(seen, cluster, now, Queue.of(seen, cluster).spec(), backlog, requests)
        .byOwner()
        .forEach((owner, turn) -> turns.put(Job.nameIn(owner).orElseThrow(), turn));
    return new Forecast(seen.order(), Collections.unmodifiableSequencedMap(turns));
  }

  /** Empty if the job has nothing to start. */
  public Optional<Prediction> turn(String job) {
    return Optional.ofNullable(turns.get(job));
  }

  /** Why tasks of the job wait; empty if none has to. */
  public Optional<WaitReason> reason(String job) {
    return turn(job).flatMap(Prediction::reason);
  }

  /** The place of a waiting job in the queue, from 1. */
  int position(String job) {
    return Iterables.indexOf(turns.keySet(), job::equals) + 1;
  }
}
