package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.replay.measure.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The example that places by speeds agrees with a plain calculation. */
class SpeedsIT {
  private static final Path EXAMPLES = ReplayCommand.PROJECT.resolve("examples");
  private static final Path PODS = EXAMPLES.resolve("replay/unequal-pods.csv");
  private static final int GPUS = 3;
  private static final double STEP_SECONDS = 0.01;

  private static final class Job {
    final double arrival;
    final double slow;
    final double fast;
    double left;
    double end;

    Job(String line) {
      double[] fields =
          Stream.of(line.split(",", -1)).skip(5).mapToDouble(Double::parseDouble).toArray();
      arrival = fields[0];
      left = fields[1] - arrival;
      slow = fields[2];
      fast = fields[3];
    }
  }

  @Test
  void eachJobEndsWhenItsWorkIsDone() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "python3 -c 'import tomllib'").start().waitFor() == 0,
        "skipped: needs python3, 3.11 or newer");
    Report report =
        ReplayCommand.run(
                Stream.of(
                    "--nodes=" + EXAMPLES.resolve("replay/unequal-nodes.csv"),
                    "--pods=" + PODS,
                    "--exec=PYTHONPATH=%s python3 -B %s"
                        .formatted(
                            ReplayCommand.PROJECT.resolve("client/python/src"),
                            EXAMPLES.resolve("python/fastest_gpu.py")),
                    "--exec-timeout=10m",
                    "--checkpoint=0",
                    "--json"))
            .report();

    Report.Times times = report.runs().getLast().tasks().completionSeconds();
    assertThat(times.percentiles().stream().distinct().mapToDouble(each -> each).toArray())
        .containsExactly(plainTimes(), within(0.2));
    assertThat(times.mean())
        .isLessThan(report.runs().getFirst().tasks().completionSeconds().mean());
  }

  /** In each step, the job that gains most has the fast GPU, and the next two the slow ones. */
  private static double[] plainTimes() throws IOException {
    List<Job> jobs =
        Files.readAllLines(PODS).stream()
            .skip(1)
            .map(Job::new)
            .sorted(Comparator.comparingDouble(job -> job.slow / job.fast))
            .toList();
    for (int step = 0; jobs.stream().anyMatch(job -> job.left > 0); step++) {
      double now = step * STEP_SECONDS;
      int taken = 0;
      for (Job job : jobs) {
        if (job.arrival <= now && job.left > 0 && taken < GPUS) {
          job.left -= STEP_SECONDS * (taken++ == 0 ? job.fast : job.slow);
          job.end = now + STEP_SECONDS;
        }
      }
    }
    return jobs.stream().mapToDouble(job -> job.end - job.arrival).sorted().toArray();
  }
}
