package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Agenda;
import dev.ordinal.batch.plan.Backlog;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.manager.catalog.Catalog;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the {@link Backlog} and the {@link Agenda} of a cluster in step with the rows of jobs. */
final class JobIndex {
  private final String cluster;
  private final Backlog backlog = new Backlog();
  private final Agenda agenda = new Agenda();
  private final Shapes shapes = new Shapes();

  JobIndex(String cluster) {
    this.cluster = cluster;
  }

  Backlog backlog() {
    return backlog;
  }

  Agenda agenda() {
    return agenda;
  }

  /** How many tasks of a job have started and not ended. */
  int present(String job) {
    return backlog.job(job).map(each -> each.state().present()).orElse(0);
  }

  /** Reads a slice again; all of its job if the job's own row has changed. */
  void refresh(Catalog seen, Slice.Id id) {
    Candidate known = backlog.job(id.job()).orElse(null);
    Slice now = known == null ? null : JobRows.slice(seen, id).orElse(null);
    if (known == null || now == null || !now.job().equals(known.job())) {
      replace(seen, id.job(), JobRows.find(seen, id.job()));
      return;
    }
    Slice before = known.state().slice(id.index());
    if (!now.equals(before)) {
      agenda.remove(before);
      agenda.add(now);
      agenda.sliceChanged(now);
      backlog.put(new Candidate(known.state().with(now), known.shape()));
    }
  }

  /** Takes the stored state of a job, whose changes or those of its tasks may have been missed. */
  void verify(Catalog seen, JobState stored) {
    Job job = stored.job();
    boolean isKnown =
        backlog
            .job(job.name())
            .filter(each -> each.job().equals(job) && each.state().begun().equals(stored.begun()))
            .isPresent();
    if (!isKnown) {
      replace(seen, job.name(), Optional.of(stored));
    } else if (!job.isOver() && stored.present() != seen.liveTaskCount(cluster, job.group())) {
      agenda.add(stored);
    }
  }

  void remove(String name) {
    drop(name);
    agenda.jobChanged(name, true);
  }

  private void drop(String name) {
    backlog.job(name).ifPresent(known -> agenda.remove(known.state()));
    backlog.remove(name);
  }

  private void replace(Catalog seen, String name, Optional<JobState> stored) {
    Optional<Candidate> now =
        stored
            .filter(each -> each.job().request().cluster().equals(cluster))
            .flatMap(each -> shapes.candidate(seen, each));
    boolean goesOn =
        Stream.of(backlog.job(name), now)
            .allMatch(each -> each.isPresent() && !each.get().job().isOver());
    drop(name);
    agenda.jobChanged(name, !goesOn);
    now.ifPresent(job -> {
      backlog.put(job);
      agenda.add(job.state());
    });
  }
}
