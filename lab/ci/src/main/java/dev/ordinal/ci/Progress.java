package dev.ordinal.ci;

import dev.ordinal.testsupport.Tally;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Prints a line for each job that ends, and adds up the results. */
final class Progress {
  private final PrintStream out;
  private final int jobs;
  private final List<Job> failed = new ArrayList<>();
  private Tally total = Tally.NONE;
  private int ended;

  Progress(PrintStream out, int jobs) {
    this.out = out;
    this.jobs = jobs;
  }

  synchronized void ended(Job job, Tally tally, Duration took, List<String> printed) {
    ended++;
    total = total.plus(tally);
    if (tally.failed() > 0) {
      failed.add(job);
    }
    String verdict = tally.failed() > 0 ? "FAILED" : "ok";
    out.printf("[%3d/%d] %-6s %4d s  %s%n", ended, jobs, verdict, took.toSeconds(), job.name());
    printed.forEach(line -> out.println("    " + line));
  }

  /** Prints the command that repeats each failed job, and returns the total. */
  synchronized Tally finish() {
    for (Job job : failed) {
      out.printf(
          "FAILED %s; repeat it with: mvn verify -Pintegration%s -pl %s -am -Dit.test=%s%n",
          job.name(), job.form() == Form.LONG ? ",long" : "", job.module().name(), job.className());
    }
    return total;
  }
}
