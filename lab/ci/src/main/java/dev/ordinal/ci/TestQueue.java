package dev.ordinal.ci;

import static java.util.stream.Collectors.joining;

import dev.ordinal.testsupport.Tally;
import dev.ordinal.testsupport.WorkerMain;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Runs the integration classes of all modules, several at a time and the longest first. Then it
 * runs those that need the whole machine, one by one. A failure does not stop the others.
 */
final class TestQueue {
  static final String RECORDED_DURATIONS = ".ci/durations";
  static final String RENEWED_DURATIONS = "target/ci/durations";

  private static final Duration FIND_LIMIT = Duration.ofMinutes(5);

  private final Path project;
  private final int workers;
  private final Function<Form, Duration> limit;
  private final PrintStream out;

  /**
   * Makes a queue for the modules of {@code project}.
   *
   * @param workers how many classes run at a time
   * @param limit after how long a class counts as hung
   */
  TestQueue(Path project, int workers, Function<Form, Duration> limit, PrintStream out) {
    this.project = project;
    this.workers = workers;
    this.limit = limit;
    this.out = out;
  }

  /** Runs the tests that any of {@code selections} chooses, in each of {@code forms}. */
  Tally run(List<Selection> selections, Set<Form> forms) throws IOException, InterruptedException {
    Durations durations = Durations.read(project.resolve(RECORDED_DURATIONS));
    List<TestModule> modules = TestModule.under(project);
    if (modules.isEmpty()) {
      throw new IOException(
          "no module in " + project + " has " + TestModule.ARGUMENTS + "; build with -Dqueue");
    }
    AtomicInteger crashes = new AtomicInteger();
    WorkerPool pool =
        new WorkerPool(
            workers,
            worker -> {
              crashes.incrementAndGet();
              out.printf(
                  "FAILED: a JVM of %s crashed after its last class%n", worker.module().name());
              worker.takePrinted().forEach(line -> out.println("    " + line));
            });
    try {
      List<List<Job>> found =
          inParallel(modules, module -> () -> find(candidates(module, selections, forms), pool));
      List<Job> jobs = durations.longestFirst(found.stream().flatMap(List::stream).toList());
      Progress progress = new Progress(out, jobs.size());
      List<Job> shared = jobs.stream().filter(job -> !job.alone()).toList();
      inParallel(shared, job -> () -> execute(job, pool, progress, durations));
      for (Job job : jobs.stream().filter(Job::alone).toList()) {
        pool.stopIdle();
        execute(job, pool, progress, durations);
      }
      List<String> existing = new ArrayList<>();
      for (TestModule module : modules) {
        existing.addAll(module.integrationClasses());
      }
      durations.write(project.resolve(RENEWED_DURATIONS), existing);
      pool.stopIdle();
      return progress.finish().plus(new Tally(0, crashes.get(), 0));
    } finally {
      pool.stopIdle();
    }
  }

  private static List<Job> candidates(
      TestModule module, List<Selection> selections, Set<Form> forms) throws IOException {
    List<Job> jobs = new ArrayList<>();
    for (String className : module.integrationClasses()) {
      String tags =
          selections.stream()
              .filter(selection -> module.sourceOf(className).startsWith(selection.path()))
              .map(selection -> "(" + selection.tags() + ")")
              .collect(joining(" | "));
      if (!tags.isEmpty()) {
        for (Form form : forms) {
          jobs.add(new Job(module, className, tags, form, false));
          jobs.add(new Job(module, className, tags, form, true));
        }
      }
    }
    return jobs;
  }

  /** Returns those of one module's {@code candidates} that have tests. */
  private static List<Job> find(List<Job> candidates, WorkerPool pool)
      throws IOException, InterruptedException {
    List<Job> jobs = new ArrayList<>();
    for (Job job : candidates) {
      Worker worker = pool.take(job.module());
      try {
        if (Boolean.parseBoolean(worker.ask(WorkerMain.FIND, job, FIND_LIMIT))) {
          jobs.add(job);
        }
      } catch (Worker.Lost e) {
        throw new IOException(
            "cannot find the tests of %s: %s%n%s"
                .formatted(
                    job.className(), e.getMessage(), String.join("\n", worker.takePrinted())));
      }
      pool.giveBack(worker);
    }
    return jobs;
  }

  private Tally execute(Job job, WorkerPool pool, Progress progress, Durations durations)
      throws IOException, InterruptedException {
    Worker worker = pool.take(job.module());
    long began = System.nanoTime();
    List<String> printed = new ArrayList<>();
    Tally tally;
    try {
      tally = Tally.parse(worker.ask(WorkerMain.RUN, job, limit.apply(job.form())));
    } catch (Worker.Lost e) {
      tally = new Tally(0, 1, 0);
      printed.add(e.getMessage() + "; see " + job.module().name() + "/target/failsafe-reports");
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    printed.addAll(worker.takePrinted());
    progress.ended(job, tally, took, printed);
    if (tally.failed() == 0) {
      durations.measure(job, took);
      pool.giveBack(worker);
    } else {
      // The threads of a failed test may still run.
      boolean _ = worker.stop();
    }
    return tally;
  }

  /** Starts the tasks in the order of {@code inputs}. */
  private <T, R> List<R> inParallel(List<T> inputs, Function<T, Callable<R>> task)
      throws IOException, InterruptedException {
    List<R> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(workers)) {
      for (Future<R> result : threads.invokeAll(inputs.stream().map(task).toList())) {
        results.add(result.get());
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
    return results;
  }
}
