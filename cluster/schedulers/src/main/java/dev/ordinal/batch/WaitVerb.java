package dev.ordinal.batch;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.Queues;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.client.Change;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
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
    sortOptions = false,
    description =
        "Waits until jobs have ended. The exit code is 0 if all have succeeded, and else 1.")
final class WaitVerb implements Callable<Integer> {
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
      paramLabel = "DURATION",
      converter = Durations.Converter.class,
      description = "Give up after this time, such as 90s or 2h. Default: never.")
  private @Nullable Duration timeout;

  @Mixin private JobsAt at = new JobsAt();

  @Override
  public Integer call() {
    if (!names.isEmpty() && filter.isGiven()) {
      throw new IllegalArgumentException("name the jobs, or select them by options, but not both");
    }
    return at.exitCode(jobs -> {
      Collection<JobState.Status> states = await(jobs.store());
      System.out.println(Lines.summary(states));
      return states.stream().allMatch(JobState.Status.SUCCEEDED::equals) ? 0 : 1;
    });
  }

  private Collection<JobState.Status> await(Clusters store) {
    Stopwatch waited = Stopwatch.createStarted();
    Catalog first = store.current();
    Multiset<JobState.Status> states = EnumMultiset.create(JobState.Status.class);
    Set<String> open = new HashSet<>(names);
    if (names.isEmpty()) {
      states.addAll(Multisets.filter(filter.count(first, at.cluster()), JobFilter.ENDED::contains));
      filter.open(first, at.cluster()).forEach(each -> open.add(each.job().name()));
    }
    int all = states.size() + open.size();
    if (all == 0 && filter.isGiven()) {
      throw new IllegalArgumentException(
          "the options select no job of cluster '%s'; see 'batch list'".formatted(at.cluster()));
    }
    BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    Jobs.Progress progress = new ProgressLines("ended");
    try (Mirror _ = follow(store, Set.copyOf(open), changed)) {
      while (!open.isEmpty() && left(waited).isPositive()) {
        Set<String> due = new HashSet<>();
        int _ = Queues.drainUninterruptibly(changed, due, 1, Comparators.min(PAUSE, left(waited)));
        changed.drainTo(due);
        due.retainAll(open);
        for (Job job : ended(store, due)) {
          open.remove(job.name());
          states.add(JobState.of(job).status());
        }
        progress.reached(states.size(), all);
      }
    }
    Catalog last = store.current();
    open.forEach(name -> states.add(Jobs.known(last, name).status()));
    return states;
  }

  private Duration left(Stopwatch waited) {
    return timeout == null ? PAUSE : timeout.minus(waited.elapsed());
  }

  /** Mirrors only the rows of jobs, and passes on the names of those that may have changed. */
  private Mirror follow(Clusters store, Set<String> jobs, BlockingQueue<String> changed) {
    Stream<String> prefixes =
        jobs.isEmpty() || jobs.size() > FOLLOWED_MAX
            ? Stream.of(filter.prefix())
            : jobs.stream().map(JobRequest::checkedName);
    Mirror mirror = store.client().mirror(prefixes.map(Job.SHELF::key).toList());
    mirror.listen(event ->
        changed.addAll(
            event instanceof MirrorEvent.Changed(_, _, List<Change> changes)
                ? changes.stream().map(change -> Keys.last(change.key())).toList()
                : jobs));
    return mirror;
  }

  private static List<Job> ended(Clusters store, Set<String> jobs) {
    List<Job> ended = new ArrayList<>();
    for (List<String> some : Iterables.partition(jobs, READ_AT_ONCE)) {
      Catalog seen = store.current();
      JobRows.prefetch(seen, some.stream());
      some.stream()
          .map(name -> JobRows.head(seen, name).orElseGet(() -> Jobs.known(seen, name).job()))
          .filter(Job::isOver)
          .forEach(ended::add);
    }
    return ended;
  }
}
