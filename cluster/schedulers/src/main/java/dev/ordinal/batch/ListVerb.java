package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.catalog.Catalog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch list}. */
@Command(
    name = "list",
    sortOptions = false,
    description = "Lists the jobs of a cluster, and why they are waiting.")
final class ListVerb implements Callable<Integer> {
  @Mixin private JobFilter filter = new JobFilter();

  @Option(names = "--summary", description = "Only count the jobs in each state.")
  private boolean summary;

  @Mixin private JobsAt at = new JobsAt();

  @Override
  public Integer call() {
    return at.with(jobs -> {
      Catalog seen = jobs.store().current();
      if (seen.cluster(at.cluster()).isEmpty()) {
        System.out.println(summary ? Lines.summary(List.of()) : Lines.HEAD);
      } else if (summary) {
        System.out.println(Lines.summary(filter.count(seen, at.cluster())));
      } else {
        list(jobs, seen);
      }
    });
  }

  /** Only the reason of a waiting job needs the instances and their tasks. */
  private void list(Jobs jobs, Catalog seen) {
    Supplier<Forecast> forecast =
        Suppliers.memoize(() ->
            jobs.mirrored(all -> Forecast.of(all.store().current(), at.cluster(), all.now())));
    Iterator<JobState> found = filter.select(seen, at.cluster()).iterator();
    List<JobState> running = new ArrayList<>();
    System.out.println(Lines.HEAD);
    // The output fails when a reader such as `head` has had enough.
    while (found.hasNext() && !System.out.checkError()) {
      JobState state = found.next();
      Job job = state.job();
      boolean waits = !job.isOver() && state.count(JobTask.State.WAITING) > 0;
      System.out.println(
          Lines.of(state, waits ? forecast.get().turn(job.name()) : Optional.empty()));
      if (!job.isOver() && state.present() > 0) {
        running.add(state);
      }
    }
    JobDiagnosis.warnings(seen, at.cluster(), running).forEach(System.err::println);
  }
}
