package dev.ordinal.manager.migration;

import com.google.common.collect.Iterators;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The copy of a team's limits that releases 0.7.0 to 0.9.0 stored beside a job. If an older program
 * rewrote the job, only this copy has them.
 *
 * @param submittedAt tells the job from others of its name
 */
record JobLimits(Moment submittedAt, Confinement confinement) {
  /** By the name of the job. */
  static final Shelf<JobLimits> SHELF = new Shelf<>("job-confinements", JobLimits.class);

  private static final int PAGE_JOBS = 1_000;

  /** Gives the limits back to the jobs that have lost them. */
  static void restore(Clusters store) {
    Catalog seen = store.current();
    Iterators.partition(
            SHELF.names(seen, "").filter(name -> !name.contains("/")).iterator(), PAGE_JOBS)
        .forEachRemaining(names -> restore(store, seen, names));
  }

  private static void restore(Clusters store, Catalog seen, List<String> names) {
    var _ = seen.view().getAll(names.stream().map(Job.SHELF::key).toList());
    for (String name : names) {
      if (restored(seen, name).isPresent()) {
        boolean _ =
            store.change(draft -> {
              restored(draft, name).ifPresent(job -> draft.put(Job.SHELF, name, job));
              return true;
            });
      }
    }
  }

  private static Optional<Job> restored(Catalog seen, String name) {
    return seen.on(Job.SHELF, name)
        .filter(job -> job.request().confinement().isEmpty())
        .flatMap(job ->
            seen.on(SHELF, name)
                .filter(limits -> limits.submittedAt.equals(job.submittedAt()))
                .map(limits -> job.withRequest(limits.addTo(job.request()))));
  }

  private JobRequest addTo(JobRequest request) {
    return request.with(request.optionsOrNone().withConfinement(confinement));
  }
}
