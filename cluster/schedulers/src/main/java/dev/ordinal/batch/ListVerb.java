package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.history.EarlyDeletion;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch list}. */
@Command(name = "list", description = "Lists the jobs of a cluster, and why they are waiting.")
final class ListVerb extends JobVerb {
  /** The most jobs of a store that a short list loads for its reasons. */
  private static final int LOADED_MAX = 2_000;

  /** The most jobs of a short list. */
  private static final int SHORT_MAX = 10;

  @Mixin private JobFilter filter = new JobFilter();

  @Option(names = "--summary", description = "Only count the jobs in each state.")
  private boolean summary;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  int run(Jobs jobs, VerbContext context) {

    Catalog seen = jobs.store().current();
    boolean exists = seen.cluster(readableCluster(jobs)).isPresent();
    if (summary) {
      Collection<JobState.Status> states =
          exists ? filter.count(seen, readableCluster(jobs)) : List.of();
      json.printOr(JobCounts.of(states), () -> out().println(Lines.summary(states)));
    } else if (exists) {
      list(jobs, seen, context);
    } else {
      printHead();
    }
    EarlyDeletion.warning(seen).ifPresent(err()::println);
    return 0;
  }

  /** Prints the jobs. Only the reason of a waiting job needs the instances and their tasks. */
  private void list(Jobs jobs, Catalog seen, VerbContext context) {
    Supplier<Catalog> mirrored = Suppliers.memoize(() -> context.mirror().get().current());
    Supplier<Forecast> forecast =
        Suppliers.memoize(() -> Forecast.of(mirrored.get(), readableCluster(jobs), jobs.now()));
    Iterator<JobState> found = filter.select(seen, readableCluster(jobs)).iterator();
    List<JobState> first = ImmutableList.copyOf(Iterators.limit(found, SHORT_MAX));
    boolean ignoresOrder =
        !found.hasNext()
            && first.stream().anyMatch(ListVerb::waits)
            && Job.SHELF.names(seen, "").skip(LOADED_MAX).findAny().isPresent();
    found = Iterators.concat(first.iterator(), found);
    List<JobState> running = new ArrayList<>();
    printHead();
    // The output fails when a reader such as `head` has had enough.
    while (found.hasNext() && !out().checkError()) {
      JobState state = found.next();
      Job job = state.job();

      String reason;
      if (!waits(state)) {
        reason = Lines.reason(state, Optional.empty());
      } else if (job.customScheduler() != null) {
        reason =
            CustomSchedulers.explain(ignoresOrder ? seen : mirrored.get(), state).orElseThrow();
      } else {
        reason =
            ignoresOrder
                ? alone(seen, state, jobs.now())
                : Lines.reason(state, forecast.get().turn(job.name()));
      }
      JobLine line = JobLine.of(state, reason);
      json.printOr(line, () -> out().println(Lines.of(line)));
      if (!job.isOver() && state.present() > 0) {
        running.add(state);
      }
    }
    JobDiagnosis.warnings(seen, readableCluster(jobs), running).forEach(err()::println);
  }

  private void printHead() {
    if (!json.isOn()) {
      out().println(Lines.HEAD);
    }
  }

  private static boolean waits(JobState state) {
    return state.job().isOpen() && state.count(JobTask.State.WAITING) > state.paused();
  }

  /** Returns the reason of a waiting job that holds whatever else waits. */
  private static String alone(Catalog seen, JobState state, Moment now) {
    Job job = state.job();
    return Forecast.of(seen, job.request().cluster(), Stream.of(state), List.of(), now)
        .reason(job.name())
        .map(WaitWords::line)
        .map(Printable::line)
        .orElse("It waits for its turn; 'batch explain' says more.");
  }
}
