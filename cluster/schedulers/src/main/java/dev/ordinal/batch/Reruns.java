package dev.ordinal.batch;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Replaces ended runs by new ones. A rerun keeps the identity and the schedule of its job, so the
 * dependants that have not ended wait for it again. It is refused while one of them runs.
 */
final class Reruns {
  /** The most dependants of a job that the transaction checks again. */
  private static final int RECHECKED_MAX = 200;

  private final Catalog seen;
  private final List<Job> jobs;
  private final List<Job> reruns;
  private final Dependants dependants;

  /** Serves the reruns among these new jobs. */
  Reruns(Catalog seen, List<Job> jobs) {
    this.seen = seen;
    this.jobs = jobs;
    this.dependants = new Dependants(seen);
    this.reruns = jobs.stream().filter(Reruns::isRerun).toList();
  }

  /** Returns a new job as the next run of an ended one. */
  static Job of(Job ended, Job asked) {
    // The IDs of tasks are derived from this time.
    Moment time =
        asked.submittedAt().equals(ended.submittedAt())
            ? new Moment(asked.submittedAt().millis() + 1)
            : asked.submittedAt();
    return asked
        .with()
        .submittedAt(time)
        .firstSubmittedAt(ended.id().firstSubmittedAt())
        .schedule(ended.schedule())
        .build();
  }

  static boolean isRerun(Job job) {
    return job.firstSubmittedAt() != null;
  }

  /** Throws {@link EcsException} if a rerun would run beside a job that forbids it. */
  void check() {
    reruns.forEach(job -> dependants.requireNoneRuns(seen, job, Integer.MAX_VALUE));
    Schedules.requireNoOverlap(seen, reruns);
    requireNoCycle();
  }

  /** A rerun may name other dependencies than its job had, and so one of its own dependants. */
  private void requireNoCycle() {
    Multiset<Job.Id> awaited = HashMultiset.create();
    ListMultimap<Job.Id, Job.Id> released = ArrayListMultimap.create();
    for (Job job :
        Iterables.concat(jobs, JobRows.heads(seen, "").filter(each -> !each.isOver()).toList())) {
      awaited.add(job.id(), job.dependsOn().size());
      job.dependsOn().forEach(id -> released.put(id, job.id()));
    }

    Deque<Job.Id> free = new ArrayDeque<>(Sets.difference(released.keySet(), awaited.elementSet()));
    while (!free.isEmpty()) {
      for (Job.Id next : released.get(free.remove())) {
        if (awaited.remove(next, 1) == 1) {
          free.add(next);
        }
      }
    }
    for (Job rerun : reruns) {
      if (awaited.contains(rerun.id())) {
        throw EcsException.client(
            "Job %s would wait for its own dependant. Change its dependencies.", rerun.name());
      }
    }
  }

  /** Stores a rerun in the place of the ended run. The draft has no mirror. */
  void replace(Draft draft, Job rerun) {
    dependants.requireNoneRuns(draft, rerun, RECHECKED_MAX);
    Schedules.requireNoOverlap(draft, List.of(rerun));
    JobRows.head(Archive.including(draft), rerun.name())
        .ifPresent(old -> {
          if (!old.isOver() || !old.id().equals(rerun.id())) {
            throw EcsException.client("There is a job %s already.", rerun.name());
          }
          JobRows.delete(draft, old);
          JobArchive.deleteBundles(draft, old);
        });
    Dependencies.dropOutcome(draft, rerun);
    draft.put(Job.SHELF, rerun.name(), rerun);
  }
}
