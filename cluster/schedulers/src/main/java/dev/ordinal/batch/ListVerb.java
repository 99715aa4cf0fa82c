package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Catalog;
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
      List<JobState> found =
          seen.cluster(at.cluster()).isEmpty()
              ? List.of()
              : filter.select(seen, at.cluster()).toList();
      if (summary) {
        System.out.println(Lines.summary(found.stream().map(JobState::status).toList()));
        return;
      }
      Supplier<Forecast> forecast =
          Suppliers.memoize(() -> Forecast.of(seen, at.cluster(), jobs.now()));
      System.out.println(Lines.HEAD);
      // The output fails when a reader such as `head` has had enough.
      for (int i = 0; i < found.size() && !System.out.checkError(); i++) {
        Job job = found.get(i).job();
        System.out.println(
            Lines.of(
                found.get(i), job.isOver() ? Optional.empty() : forecast.get().turn(job.name())));
      }
      JobDiagnosis.warnings(seen, at.cluster(), found).forEach(System.err::println);
    });
  }
}
