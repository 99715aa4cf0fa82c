package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Agenda;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.manager.catalog.Catalog;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the {@link Backlog} and the {@link Agenda} of a cluster in step with the rows of jobs. */
final class JobIndex {
  private final String cluster;
  private final Map<String, ResolvedJob> jobs = new HashMap<>();
  private final Backlog backlog = new Backlog();
  private final Agenda agenda = new Agenda();
  private final Takeover takeover;
  private final JobResolver resolver = new JobResolver();

  JobIndex(String cluster) {
    this.cluster = cluster;
    this.takeover = new Takeover(cluster);
  }

  Optional<ResolvedJob> job(String name) {
    return Optional.ofNullable(jobs.get(name));
  }

  /** Returns all jobs, including those that have ended, in no order. */
  Collection<ResolvedJob> jobs() {
    return Collections.unmodifiableCollection(jobs.values());
  }

  Backlog backlog() {
    return backlog;
  }

  Agenda agenda() {
    return agenda;
  }

  Takeover takeover() {
    return takeover;
  }

  /** How many tasks of a job have started and not ended. */
  int present(String job) {
    return job(job).map(each -> each.state().present()).orElse(0);
  }

  /** Reads a slice again; all of its job if the job's own row has changed. */
  void refresh(Catalog seen, Slice.Id id) {
    ResolvedJob known = job(id.job()).orElse(null);
    Optional<Job> head = JobRows.head(seen, id.job());
    Slice now =
        known != null && head.equals(Optional.of(known.job()))
            ? JobRows.slice(seen, head.orElseThrow(), id.index()).orElse(null)
            : null;
    if (known == null || now == null) {
      replace(seen, id.job(), head.flatMap(job -> JobRows.withSlices(seen, job)));
      return;
    }
    Slice before = known.state().slice(id.index());
    if (!now.equals(before)) {
      agenda.remove(before);
      agenda.add(now);
      agenda.sliceChanged(now);
      put(new ResolvedJob(known.state().with(now), known.task()));
    }
  }

  /** Takes the stored state of a job, whose changes or those of its tasks may have been missed. */
  void verify(Catalog seen, JobState stored) {
    Job job = stored.job();
    boolean isKnown =
        job(job.name())
            .filter(each -> each.job().equals(job) && each.state().begun().equals(stored.begun()))
            .filter(each ->
                resolver
                    .resolve(seen, stored)
                    .map(ResolvedJob::task)
                    .equals(Optional.of(each.task())))
            .isPresent();
    if (!isKnown) {
      replace(seen, job.name(), Optional.of(stored));
    } else if (!job.isOver() && stored.present() != seen.liveTaskCount(cluster, job.group())) {
      agenda.add(stored);
    }
  }

  /** Derives anew what the jobs need, after a change of a sandbox. */
  void resolveAll(Catalog seen) {
    new TreeMap<>(jobs).forEach((name, job) -> replace(seen, name, Optional.of(job.state())));
  }

  void remove(String name) {
    drop(name);
    agenda.jobChanged(name, true);
  }

  private void put(ResolvedJob job) {
    jobs.put(job.name(), job);
    takeover.put(job);
    job.entry().ifPresentOrElse(backlog::put, () -> backlog.remove(job.job().group()));
  }

  private void drop(String name) {
    job(name).ifPresent(known -> agenda.remove(known.state()));
    job(name).ifPresent(takeover::remove);
    jobs.remove(name);
    backlog.remove(Job.GROUP + name);
  }

  private void replace(Catalog seen, String name, Optional<JobState> stored) {
    Optional<ResolvedJob> now =
        stored
            .filter(each -> each.job().request().cluster().equals(cluster))
            .flatMap(each -> resolver.resolve(seen, each));
    boolean goesOn =
        Stream.of(job(name), now).allMatch(each -> each.isPresent() && !each.get().job().isOver());
    drop(name);
    agenda.jobChanged(name, !goesOn);
    now.ifPresent(job -> {
      put(job);
      agenda.add(job.state());
    });
  }
}
