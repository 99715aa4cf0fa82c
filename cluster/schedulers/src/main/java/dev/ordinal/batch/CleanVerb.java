package dev.ordinal.batch;

import com.google.common.collect.Iterators;
import com.google.common.collect.Multisets;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal batch clean}. */
@Command(
    name = "clean",
    description =
        "Deletes the jobs that have ended, which frees their names."
            + " The scheduler does so after a day, or 'cluster history --keep'.")
final class CleanVerb extends JobVerb {
  private static final int JOBS_AT_ONCE = 2_000;

  @Mixin private JobFilter filter = new JobFilter();

  @Override
  int run(Jobs jobs, VerbContext context) {
    filter.defaultToOwn(caller(jobs.rights()));
    String cluster = writableCluster(jobs);
    Catalog seen = jobs.store().current();
    int all = Multisets.filter(filter.count(seen, cluster), JobFilter.ENDED::contains).size();
    Iterator<List<JobState>> ended =
        Iterators.partition(
            filter.select(seen, cluster).filter(each -> each.job().isOver()).iterator(),
            JOBS_AT_ONCE);
    Jobs.Progress progress = progress("deleted");
    int done = 0;
    while (ended.hasNext()) {
      List<JobState> some = ended.next();
      jobs.forget(some, Jobs.Progress.NONE);
      done += some.size();
      progress.reached(done, all);
    }
    out().printf("deleted %s%n", Phrases.count(done, "job"));
    return 0;
  }
}
