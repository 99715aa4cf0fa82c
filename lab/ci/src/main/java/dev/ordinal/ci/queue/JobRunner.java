package dev.ordinal.ci.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.testsupport.protocol.Reply;
import dev.ordinal.testsupport.protocol.Request;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs a job in the calling thread. A job that crashes, hangs or cannot start has failed. */
final class JobRunner {
  private final Path root;
  private final WorkerPool pool;
  private final Function<Job, Duration> limit;

  JobRunner(Path root, WorkerPool pool, Function<Job, Duration> limit) {
    this.root = root;
    this.pool = pool;
    this.limit = limit;
  }

  Result run(Job job, SweepBudget budget) {
    long began = System.nanoTime();
    try {
      return switch (job) {
        case Job.Tests tests -> runTests(tests, budget, began);
        case Job.Script script -> runScript(script, began);
      };
    } catch (IOException | InterruptedException | RuntimeException e) {
      return withoutReply(job, Tally.FAILED, began, List.of(e.toString()));
    }
  }

  private Result runTests(Job.Tests job, SweepBudget budget, long began)
      throws IOException, InterruptedException {
    String module = job.type().module().folder();
    // A class that measures makes load for minutes, which only optimised code does cheaply.
    Worker worker = job.tags().isAlone() ? pool.startOptimising(module) : pool.take(module);
    Duration before = worker.processorTime();
    Request request =
        new Request(
            job.type().name(), job.method(), job.tags().names(), budget.firstSeed(), budget.time());
    Reply reply;
    try {
      reply = worker.ask(job, request, limit.apply(job).plus(budget.time()));
    } catch (Worker.Lost e) {
      List<String> printed = new ArrayList<>(worker.takePrinted());
      printed.add(e.getMessage() + "; see " + worker.module() + "/target/runner-reports");
      return withoutReply(job, Tally.FAILED, began, printed);
    }
    Result result =
        new Result(
            job, reply, since(began), worker.processorTime().minus(before), worker.takePrinted());
    if (result.failed()) {
      // The threads of a failed test may still run.
      boolean _ = worker.stop();
    } else if (job.tags().isAlone()) {
      pool.stop(worker);
    } else {
      pool.giveBack(worker);
    }
    return result;
  }

  private Result runScript(Job.Script job, long began) throws IOException, InterruptedException {
    Path log =
        Files.createDirectories(root.resolve("target/runner-reports"))
            .resolve(job.name().replaceAll("\\W+", "-") + "output.txt");
    Process process =
        new ProcessBuilder("bash", "-c", job.command())
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process.getOutputStream().close();
    List<String> printed = new ArrayList<>();
    if (!process.waitFor(limit.apply(job))) {
      Worker.kill(process);
      printed.add("it did not end within " + limit.apply(job).toSeconds() + " s, and was killed");
    } else if (process.exitValue() == 0) {
      return withoutReply(job, Tally.PASSED, began, printed);
    }
    new String(Files.readAllBytes(log), UTF_8).lines().forEach(printed::add);
    return withoutReply(job, Tally.FAILED, began, printed);
  }

  private static Result withoutReply(Job job, Tally tally, long began, List<String> printed) {
    Reply reply = new Reply(tally, SweepBudget.FIRST_UNUSED_SEED);
    return new Result(job, reply, since(began), Duration.ZERO, printed);
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
