package dev.ordinal.workload;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the limits of a team's job in a row that no older program knows, so none can drop them.
 *
 * @param submittedAt tells the job from others of its name
 */
@Internal
public record JobConfinement(Moment submittedAt, Confinement confinement) {
  /** By the name of the job, until that is archived. */
  public static final Shelf<JobConfinement> SHELF =
      new Shelf<>("job-confinements", JobConfinement.class);

  private static final Shelf<Head> JOBS = new Shelf<>(JobWorkloads.SHELF, Head.class);

  record Head(@Nullable Moment submittedAt) {}

  /** Returns the limits of the job with this name and time. */
  public static Optional<Confinement> of(Catalog seen, String job, Moment submittedAt) {
    return seen.on(SHELF, job)
        .filter(each -> each.submittedAt.equals(submittedAt))
        .map(JobConfinement::confinement);
  }

  /** Returns whether a task belongs to a team's job. */
  public static boolean cover(Catalog seen, Task task) {
    return JobWorkloads.jobOf(task)
        .filter(job -> SHELF.version(seen, job) != 0)
        .flatMap(job ->
            seen.view()
                .get(JOBS.key(job))
                .flatMap(row -> seen.documents().tryReadPart(row, Head.class))
                .map(Head::submittedAt)
                .flatMap(time -> of(seen, job, time)))
        .isPresent();
  }
}
