package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.history.EarlyDeletion;
import dev.ordinal.manager.remote.VerbContext;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch list}. */
@Command(name = "list", description = "Lists the jobs of a cluster, and why they are waiting.")
final class ListVerb extends JobVerb {
  @Mixin private JobFilter filter = new JobFilter();

  @Option(names = "--summary", description = "Only count the jobs in each state.")
  private boolean summary;

  @Override
  int run(Jobs jobs, VerbContext context) {

    Catalog seen = jobs.store().current();
    if (seen.cluster(readableCluster(jobs)).isEmpty()) {
      out().println(summary ? Lines.summary(List.of()) : Lines.HEAD);
    } else if (summary) {
      out().println(Lines.summary(filter.count(seen, readableCluster(jobs))));
    } else {
      list(jobs, seen, context);
    }
    EarlyDeletion.warning(seen).ifPresent(err()::println);
    return 0;
  }

  /** Only the reason of a waiting job needs the instances and their tasks. */
  private void list(Jobs jobs, Catalog seen, VerbContext context) {
    Supplier<Forecast> forecast =
        Suppliers.memoize(
            () -> Forecast.of(context.mirror().get().current(), readableCluster(jobs), jobs.now()));
    Iterator<JobState> found = filter.select(seen, readableCluster(jobs)).iterator();
    List<JobState> running = new ArrayList<>();
    out().println(Lines.HEAD);
    // The output fails when a reader such as `head` has had enough.
    while (found.hasNext() && !out().checkError()) {
      JobState state = found.next();
      Job job = state.job();
      boolean waits = job.isOpen() && state.count(JobTask.State.WAITING) > 0;
      out().println(Lines.of(state, waits ? forecast.get().turn(job.name()) : Optional.empty()));
      if (!job.isOver() && state.present() > 0) {
        running.add(state);
      }
    }
    JobDiagnosis.warnings(seen, readableCluster(jobs), running).forEach(err()::println);
  }
}
