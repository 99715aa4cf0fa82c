package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.Set;
import java.util.function.Supplier;

/** The unfinished jobs that depend on others. The first question reads all jobs in memory. */
final class Dependants {
  private final Catalog seen;
  private final Supplier<ListMultimap<Job.Id, String>> names = Suppliers.memoize(this::find);

  Dependants(Catalog seen) {
    this.seen = seen;
  }

  private ListMultimap<Job.Id, String> find() {
    ListMultimap<Job.Id, String> found = ArrayListMultimap.create();
    JobRows.heads(seen, "")
        .filter(job -> !job.isOver())
        .forEach(job -> job.dependsOn().forEach(id -> found.put(id, job.name())));
    return found;
  }

  /** Throws {@link EcsException} if one of the first dependants of a job runs {@code now}. */
  void requireNoneRuns(Catalog now, Job job, int checkedMax) {
    for (String name : Iterables.limit(names.get().get(job.id()), checkedMax)) {
      if (JobRows.find(now, name)
          .filter(other -> !other.job().isOver() && other.present() > 0)
          .isPresent()) {
        throw EcsException.client(
            "Job %s cannot run again while its dependant %s runs. Wait for that, or cancel it.",
            job.name(), name);
      }
    }
  }

  /**
   * Records a job's failure in its dependants before that job runs again. A scheduler would have
   * done so, but may not have looked yet.
   *
   * @param spared the names of those that are submitted again anyway
   */
  void recordFailure(Jobs jobs, Job ended, Set<String> spared) {
    if (!ended.isOver() || ended.hasSucceeded() || !Dependencies.isPinned(seen, ended)) {
      return;
    }

    Moment now = jobs.now();
    names.get().get(ended.id()).stream()
        .filter(name -> !spared.contains(name))
        .flatMap(name -> JobRows.find(seen, name).stream())
        .flatMap(state ->
            state
                .slices()
                .filter(slice -> !Dependencies.reviewed(seen, state, slice, now).equals(slice)))
        .forEach(slice -> jobs.store().change(draft -> review(draft, slice.id(), now)));
  }

  private static boolean review(Draft draft, Slice.Id id, Moment now) {
    JobState state = JobRows.find(draft, id.job()).orElse(null);
    if (state == null || id.index() >= state.job().sliceCount()) {
      return false;
    }

    Slice before = state.slice(id.index());
    draft
        .definition(state.job().request().taskDefinition())
        .map(definition -> JobRows.reviewed(draft, state, definition, before, now))
        .ifPresent(after -> JobRows.put(draft, before, after));
    return true;
  }
}
