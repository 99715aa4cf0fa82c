package dev.ordinal.batch;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal batch cancel-all}. */
@Command(name = "cancel-all", description = "Cancels the jobs of a cluster and stops their tasks.")
final class CancelAllVerb extends JobVerb {
  @Mixin private JobFilter filter = new JobFilter();

  @Override
  int run(Jobs jobs, VerbContext context) {
    filter.defaultToOwn(caller(jobs.rights()));
    List<JobState> open =
        filter
            .open(jobs.store().current(), writableCluster(jobs))
            .filter(each -> each.job().isOpen())
            .toList();
    jobs.cancelAll(open, progress("cancelled"));
    out().printf("cancelled %s%n", Phrases.count(open.size(), "job"));
    return 0;
  }
}
