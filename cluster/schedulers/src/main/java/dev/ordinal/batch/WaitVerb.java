package dev.ordinal.batch;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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
  private static final Duration PAUSE = Duration.ofMillis(100);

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

  private Collection<JobState.Status> await(ClusterStore store) {
    Stopwatch waited = Stopwatch.createStarted();
    Catalog first = store.current();
    Stream<JobState> chosen =
        names.isEmpty()
            ? filter.select(first, at.cluster())
            : names.stream().map(name -> Jobs.known(first, name));
    Set<String> all = chosen.map(each -> each.job().name()).collect(Collectors.toSet());
    if (all.isEmpty() && filter.isGiven()) {
      throw new IllegalArgumentException(
          "the options select no job of cluster '%s'; see 'batch list'".formatted(at.cluster()));
    }
    Set<String> changed = ConcurrentHashMap.newKeySet();
    store.watch(change -> changed.addAll(change.everything() ? all : change.on(Job.SHELF)));
    Map<String, JobState.Status> states = new HashMap<>();
    Jobs.Progress progress = new ProgressLines("ended");
    while (states.size() < all.size()
        && (timeout == null || waited.elapsed().compareTo(timeout) < 0)) {
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      for (String name : List.copyOf(changed)) {
        changed.remove(name);
        Optional.of(name)
            .filter(each -> all.contains(each) && !states.containsKey(each))
            .map(each -> Jobs.known(store.latest(), each))
            .filter(job -> job.job().isOver())
            .ifPresent(job -> states.put(name, job.status()));
      }
      progress.reached(states.size(), all.size());
    }
    all.forEach(
        name -> states.computeIfAbsent(name, _ -> Jobs.known(store.latest(), name).status()));
    return states.values();
  }
}
