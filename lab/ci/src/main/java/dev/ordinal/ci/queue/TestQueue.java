package dev.ordinal.ci.queue;

import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/**
 * Starts each job as soon as it fits, the earlier ones first. A failure stops no other job.
 *
 * <p>One thread calls all methods, and the listener runs in that thread.
 */
public final class TestQueue {
  /**
   * How the jobs run.
   *
   * @param maxJobs how many run at a time, at most
   * @param jvmFlags further flags for the JVMs of tests
   * @param limit after how long a job counts as hung; a sweep gets its time on top
   */
  public record Settings(int maxJobs, List<String> jvmFlags, Function<Job, Duration> limit) {
    public Settings(int maxJobs, List<String> jvmFlags) {
      this(
          maxJobs,
          jvmFlags,
          job -> Duration.ofMinutes(job.tags().isLong() || job.tags().onlyMeasures() ? 120 : 30));
    }
  }

  /** Hears of the end of jobs. */
  public interface Listener {
    void ended(Result result) throws IOException;

    /** The JVM that had passed this job has crashed later. Any of its jobs may be the cause. */
    default void crashedAfter(Job job) throws IOException {}
  }

  private final Map<Job, SweepBudget> waiting = new LinkedHashMap<>();
  private final BlockingQueue<Result> results = new LinkedBlockingQueue<>();
  private final BlockingQueue<Worker> crashed = new LinkedBlockingQueue<>();
  private final Slots slots;
  private final Progress progress;
  private final WorkerPool pool;
  private final JobRunner runner;
  private final Listener listener;

  /** Makes an empty queue for the project in {@code root}. */
  public TestQueue(Path root, Settings settings, PrintStream out, Listener listener) {
    this.slots = new Slots(settings.maxJobs());
    this.progress = new Progress(out);
    this.pool = new WorkerPool(root, settings.jvmFlags(), crashed::add);
    this.runner = new JobRunner(root, pool, settings.limit());
    this.listener = listener;
  }

  public void add(Job job, SweepBudget budget) {
    waiting.put(job, budget);
    startWhatFits();
  }

  /** Waits until all jobs have started, and {@code next} could start. */
  public void awaitSlotFor(Job next) throws IOException, InterruptedException {
    while (!waiting.isEmpty() || !slots.fits(next) || !results.isEmpty()) {
      awaitResult();
    }
  }

  /** Waits for all jobs, ends the JVMs, and returns the total. */
  public Tally finish() throws IOException, InterruptedException {
    while (slots.running() > 0) {
      awaitResult();
    }
    pool.stopIdle();
    reportCrashes();
    return progress.finish();
  }

  private void reportCrashes() throws IOException {
    for (Worker worker = crashed.poll(); worker != null; worker = crashed.poll()) {
      progress.crashed(worker);
      for (Job job : worker.served()) {
        listener.crashedAfter(job);
      }
    }
  }

  private void awaitResult() throws IOException, InterruptedException {
    Result result = results.take();
    slots.release(result.job());
    progress.ended(result, waiting.size() + slots.running());
    startWhatFits();
    reportCrashes();
    listener.ended(result);
  }

  private void startWhatFits() {
    for (Job job : List.copyOf(waiting.keySet())) {
      if (slots.tryTake(job)) {
        SweepBudget budget = Objects.requireNonNull(waiting.remove(job));
        Thread.ofPlatform().daemon().start(() -> results.add(runner.run(job, budget)));
      }
    }
  }
}
