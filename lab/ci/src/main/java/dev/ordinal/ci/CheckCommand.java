package dev.ordinal.ci;

import dev.ordinal.ci.edit.Build;
import dev.ordinal.ci.edit.TestChoice;
import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.queue.Durations;
import dev.ordinal.ci.queue.Job;
import dev.ordinal.ci.queue.Result;
import dev.ordinal.ci.queue.SweepBudget;
import dev.ordinal.ci.queue.TestQueue;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compiles an edit and runs tests, for {@code .ci/check}, whose help describes the arguments. */
final class CheckCommand {
  private static final Duration USUAL_TIME = Duration.ofMinutes(1);

  private final Project project;
  private final PrintStream out;
  private final boolean withLong;
  private final boolean isBuilt;
  private final Optional<Duration> time;
  private final Optional<String> since;
  private final List<String> jvmFlags;
  private final List<String> names;
  private final List<Result> results = new ArrayList<>();

  CheckCommand(Project project, Arguments arguments, PrintStream out) {
    this.project = project;
    this.out = out;
    withLong = arguments.flag("--long");
    isBuilt = arguments.flag("--no-build");
    time = arguments.time("--for");
    since = arguments.value("--since");
    jvmFlags = arguments.jvmFlags();
    names = arguments.names();
    if (names.isEmpty() ? withLong : since.isPresent()) {
      throw new IllegalArgumentException("--long needs the name of a test, and --since takes none");
    }
  }

  /** Returns whether the sources compile, and no test has failed. */
  boolean run(int maxJobs) throws IOException, InterruptedException {
    TestChoice choice = new TestChoice(project, new Durations(project.checkout().root()));
    List<Job.Tests> jobs =
        names.isEmpty()
            ? choice.nearest(project.checkout().changedSince(since.orElse("HEAD")))
            : names.stream().flatMap(name -> choice.named(name, withLong).stream()).toList();
    if (time.isPresent()
        && !names.isEmpty()
        && jobs.stream().noneMatch(job -> job.tags().isSweep())) {
      throw new IllegalArgumentException(
          "with names, --for is the time of sweeps, but there is none");
    }
    Build build = new Build(project, out);
    if (!isBuilt
        && (!build.compile() || (jobs.stream().anyMatch(choice::needsPackages) && !build.pack()))) {
      return false;
    }
    TestQueue.Settings settings = new TestQueue.Settings(maxJobs, jvmFlags);
    TestQueue queue = new TestQueue(project.checkout().root(), settings, out, results::add);
    Tally tally = names.isEmpty() ? runNearest(jobs, queue) : runNamed(jobs, queue);
    out.println(tally);
    return tally.failed() == 0;
  }

  private Tally runNamed(List<Job.Tests> jobs, TestQueue queue)
      throws IOException, InterruptedException {
    SweepBudget budget = new SweepBudget(SweepBudget.FIRST_UNUSED_SEED, time.orElse(USUAL_TIME));
    jobs.stream().distinct().forEach(job -> queue.add(job, budget));
    return queue.finish();
  }

  private Tally runNearest(List<Job.Tests> jobs, TestQueue queue)
      throws IOException, InterruptedException {
    if (jobs.isEmpty()) {
      out.printf(
          "No test is near a change since %s. Name a test, or an older commit with --since.%n",
          since.orElse("HEAD"));
    }
    Instant deadline = Instant.now().plus(time.orElse(USUAL_TIME));
    for (Job job : jobs) {
      queue.awaitSlotFor(job);
      if (results.stream().anyMatch(Result::failed) || Instant.now().isAfter(deadline)) {
        break;
      }
      queue.add(job, SweepBudget.NONE);
    }
    Tally tally = queue.finish();
    if (results.size() < jobs.size()) {
      out.printf(
          "Not run: %d farther classes, from %s on.%s%n",
          jobs.size() - results.size(),
          jobs.get(results.size()).name(),
          tally.failed() > 0 ? "" : " --for 10m runs more.");
    }
    return tally;
  }
}
