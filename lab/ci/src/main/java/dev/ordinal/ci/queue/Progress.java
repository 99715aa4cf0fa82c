package dev.ordinal.ci.queue;

import dev.ordinal.testsupport.protocol.Tally;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Prints a line for each job that ends, and adds up the results. */
final class Progress {
  private final PrintStream out;
  private final List<Job> failed = new ArrayList<>();
  private Tally total = Tally.NONE;
  private int ended;

  Progress(PrintStream out) {
    this.out = out;
  }

  synchronized void ended(Result result, int jobsLeft) {
    ended++;
    total = total.plus(result.reply().tally());
    if (result.failed()) {
      failed.add(result.job());
    }
    out.printf(
        "[%3d/%d] %-6s %4d s %10s  %s%n",
        ended,
        ended + jobsLeft,
        result.failed() ? "FAILED" : "ok",
        result.took().toSeconds(),
        result.processorTime().isZero() ? "" : result.processorTime().toSeconds() + " cpu-s",
        result.job().name());
    result.printed().forEach(line -> out.println("    " + line));
  }

  synchronized void crashed(Worker worker) {
    total = total.plus(Tally.FAILED);
    out.printf("FAILED: a JVM of %s crashed after its last class%n", worker.module());
    worker.takePrinted().forEach(line -> out.println("    " + line));
  }

  /** Prints the command that repeats each failed job, and returns the total. */
  synchronized Tally finish() {
    failed.forEach(job -> out.printf("FAILED %s; repeat it with: %s%n", job.name(), job.command()));
    return total;
  }
}
