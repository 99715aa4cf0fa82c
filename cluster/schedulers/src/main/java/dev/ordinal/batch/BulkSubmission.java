package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks all jobs of a file, and sorts out those that were submitted before. */
final class BulkSubmission {
  private static final int READ_AT_ONCE = 1_000;

  private final Jobs jobs;
  private final JobAdmission admission;
  private final boolean reruns;
  private final List<Job> fresh = new ArrayList<>();
  private final List<JobState> ended = new ArrayList<>();

  /**
   * Writes nothing.
   *
   * @param reruns whether a job replaces an ended one of its name
   */
  BulkSubmission(Jobs jobs, SequencedMap<String, JobRequest> wishes, boolean reruns) {
    Catalog seen = Archive.including(jobs.store().current());
    this.jobs = jobs;
    this.reruns = reruns;
    this.admission = new JobAdmission(seen, jobs.rights());
    Map<String, Job> stored = new HashMap<>();
    for (List<String> some : Iterables.partition(wishes.keySet(), READ_AT_ONCE)) {
      JobRows.prefetch(seen, some.stream());
      some.forEach(name -> JobRows.head(seen, name).ifPresent(job -> stored.put(name, job)));
    }
    long kept = stored.values().stream().filter(job -> !reruns || !job.isOver()).count();
    jobs.requireRoom(wishes.size() - (int) kept);
    Moment now = jobs.now();
    wishes.forEach((name, wish) -> {
      try {
        add(admission.check(Job.submitted(name, wish, now, fresh.size())).job(), stored.get(name));
      } catch (EcsException | IllegalArgumentException invalid) {
        throw EcsException.client(
            "Nothing was submitted, because of job %s: %s",
            name, String.valueOf(invalid.getMessage()));
      }
    });
    if (reruns) {
      requireOrder();
    }
  }

  private void add(Job job, @Nullable Job known) {
    boolean hasEnded =
        known != null && known.isOver() && known.wish().cluster().equals(job.wish().cluster());
    if (known != null && hasEnded) {
      ended.add(JobState.of(known));
    }
    if (known == null || (reruns && hasEnded)) {
      fresh.add(job);
    } else if (!known.wish().equals(job.wish())) {
      throw EcsException.client("A different job has this name already.");
    }
  }

  /** A job must not take the ended run of a later line, or of its own, for its dependency. */
  private void requireOrder() {
    Set<String> later = new HashSet<>();
    for (Job job : fresh.reversed()) {
      later.add(job.name());
      if (job.wish().optionsOrNone().dependencies().stream()
          .map(Dependency::job)
          .anyMatch(later::contains)) {
        throw EcsException.client(
            "Nothing was submitted, because job %s stands before a job that it depends on.",
            job.name());
      }
    }
  }

  /** Returns the jobs to submit, in their order. */
  List<Job> fresh() {
    return fresh;
  }

  /** Returns the stored jobs of these names that have ended. */
  List<JobState> ended() {
    return ended;
  }

  /** Makes way for the {@link #fresh} jobs, and returns them. */
  List<Job> prepare() {
    admission.registerImages(jobs.store());
    if (reruns) {
      jobs.forget(ended, Jobs.Progress.NONE);
    }
    return fresh;
  }
}
