package dev.ordinal.batch;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.Queues;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.client.Change;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.history.EarlyDeletion;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch wait}. After the start, it reads only the jobs that change. */
@Command(
    name = "wait",
    description =
        "Waits until jobs have ended. The exit code is 0 if all have succeeded, and else 1.")
final class WaitVerb extends JobVerb {
  /** The progress is updated at least this often. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** More jobs are followed by their common prefix. */
  private static final int FOLLOWED_MAX = 8;

  private static final int READ_AT_ONCE = 1_000;

  @Parameters(
      paramLabel = "JOB",
      arity = "0..*",
      description = "Their names. Default: all jobs that the cluster has now.")
  private List<String> names = List.of();

  @Mixin private JobFilter filter = new JobFilter();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description = "Give up after this time, such as 90s or 2h. Default: never.")
  private @Nullable Duration timeout;

  @Mixin private JsonOption json = new JsonOption();

  /** Whether the full archive may have deleted one of the selected jobs. */
  private boolean isIncomplete;

  @Override
  protected boolean isRepeatable() {
    return true;
  }

  @Override
  int run(Jobs jobs, VerbContext context) {
    if (!names.isEmpty() && filter.isGiven()) {
      throw new IllegalArgumentException("name the jobs, or select them by options, but not both");
    }

    Collection<JobState.Status> states = await(jobs, context);
    json.printOr(JobCounts.of(states), () -> out().println(Lines.summary(states)));
    if (isIncomplete) {
      err()
          .println(
              "The full archive has deleted ended jobs, so a failure may be missing. Name the jobs,"
                  + " and raise 'ordinal cluster history --mib N'.");
    }
    return !isIncomplete && states.stream().allMatch(JobState.Status.SUCCEEDED::equals) ? 0 : 1;
  }

  private Collection<JobState.Status> await(Jobs jobs, VerbContext context) {
    Clusters store = jobs.store();
    Stopwatch waited = Stopwatch.createStarted();

    Multiset<JobState.Status> states = EnumMultiset.create(JobState.Status.class);
    Map<String, Job.Id> open = new HashMap<>();
    for (JobState each : read(jobs, Set.copyOf(names))) {
      if (each.job().isOver()) {
        states.add(each.status());
      } else {
        open.put(each.job().name(), each.job().id());
      }
    }
    boolean isFiltered = filter.isGiven();
    if (names.isEmpty()) {
      Catalog first = store.current();
      filter.defaultToOwn(caller(jobs.rights()));
      isIncomplete = EarlyDeletion.hasLostOutcomes(first) && filter.selectsEnded();
      states.addAll(
          Multisets.filter(filter.count(first, readableCluster(jobs)), JobFilter.ENDED::contains));
      filter
          .open(first, readableCluster(jobs))
          .forEach(each -> open.put(each.job().name(), each.job().id()));
    }
    int all = states.size() + open.size();
    if (all == 0 && isFiltered) {
      throw new IllegalArgumentException(
          "the options select no job of cluster '%s'; see 'batch list'"
              .formatted(readableCluster(jobs)));
    }
    BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    Jobs.Progress progress = progress("ended");
    try (Mirror.Registration _ = follow(store, Set.copyOf(open.keySet()), changed)) {
      while (!open.isEmpty() && left(waited).isPositive() && context.hasCaller()) {
        Set<String> due = new HashSet<>();
        int _ = Queues.drainUninterruptibly(changed, due, 1, Comparators.min(PAUSE, left(waited)));
        changed.drainTo(due);
        due.retainAll(open.keySet());
        read(jobs, due).stream()
            .map(each -> requireSame(each, open))
            .filter(each -> each.job().isOver())
            .forEach(each -> {
              open.remove(each.job().name());
              states.add(each.status());
            });
        progress.reached(states.size(), all);
      }
    }
    read(jobs, open.keySet()).forEach(each -> states.add(requireSame(each, open).status()));
    return states;
  }

  private Duration left(Stopwatch waited) {
    return timeout == null ? PAUSE : timeout.minus(waited.elapsed());
  }

  /** Follows only the rows of jobs, and passes on the names of those that may have changed. */
  private Mirror.Registration follow(
      Clusters store, Set<String> jobs, BlockingQueue<String> changed) {
    if (jobs.isEmpty()) {
      return () -> {};
    } else if (store instanceof ClusterStore ofManager) {
      ClusterStore own = ofManager.share();
      own.watch(change ->
          changed.addAll(
              change.everything()
                  ? jobs
                  : change.on(Job.SHELF).stream().filter(jobs::contains).toList()));
      return own::close;
    }
    Stream<String> prefixes =
        jobs.size() > FOLLOWED_MAX
            ? Stream.of(filter.prefix())
            : jobs.stream().map(JobRequest::checkedName);
    Documents documents = store.latest().documents();
    Mirror mirror = store.client().mirror(prefixes.map(Job.SHELF::key).toList());
    mirror.listen(event ->
        changed.addAll(
            event instanceof MirrorEvent.Changed(_, _, List<Change> changes)
                ? changes.stream()
                    .filter(change -> mayEnd(change, documents))
                    .map(change -> Keys.last(change.key()))
                    .toList()
                : jobs));
    return mirror::close;
  }

  /** The row of a small job changes with each of its tasks, which is not worth a request. */
  private static boolean mayEnd(Change change, Documents documents) {
    return Optional.ofNullable(change.row())
        .flatMap(row -> documents.tryReadPart(row, Ending.class))
        .map(job -> job.end() != null)
        .orElse(true);
  }

  /** The field of a {@link Job} that tells its end. */
  private record Ending(@Nullable End end) {}

  private static JobState requireSame(JobState found, Map<String, Job.Id> awaited) {
    if (!found.job().id().equals(awaited.get(found.job().name()))) {
      throw EcsException.client(
          "Job %s was deleted, and another has its name. Its outcome is unknown.",
          found.job().name());
    }
    return found;
  }

  private List<JobState> read(Jobs jobs, Set<String> names) {
    List<JobState> states = new ArrayList<>();
    for (List<String> some : Iterables.partition(names, READ_AT_ONCE)) {
      Catalog seen = jobs.store().current();
      JobRows.prefetch(seen, some.stream().map(JobRequest::checkedName));
      some.forEach(name -> states.add(named(jobs, seen, name)));
    }
    return states;
  }
}
