package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.EasyBackfill.Job;
import dev.ordinal.replay.EasyBackfill.Result;
import dev.ordinal.replay.measure.Report;
import dev.ordinal.replay.source.SwfTrace;
import dev.ordinal.replay.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the queue of jobs with EASY backfill. {@code -Dswf=FILE} takes the jobs from a trace,
 * and {@code -Dswf.jobs=N} only its first ones.
 */
@Tag("demo")
class BackfillIT {

  private static final int NODES = 32;

  /** One other decision changes all later ones. This many runs of EASY show the noise. */
  private static final int RUNS = 20;

  /** A replay reports two decimal places. */
  private static final double ROUNDING = 0.005;

  @TempDir private Path folder;

  @Test
  void gangsDoAsWellAsWithEasyBackfill() throws IOException {
    compare(NODES);
  }

  @Test
  void tasksOnOneLargeMachineDoAsWellAsWithEasyBackfill() throws IOException {
    compare(1);
  }

  private void compare(int instances) throws IOException {
    String file = System.getProperty("swf");
    List<Job> jobs = file == null ? generated() : read(Path.of(file));
    List<Result> easy =
        IntStream.range(0, RUNS)
            .mapToObj(seed -> EasyBackfill.play(seed == 0 ? jobs : blurred(jobs, seed), NODES))
            .toList();
    DoubleSummaryStatistics allocation =
        easy.stream().mapToDouble(Result::allocationPercent).summaryStatistics();
    DoubleSummaryStatistics slowdown =
        easy.stream().mapToDouble(Result::meanSlowdown).summaryStatistics();

    Report.Run ours = replay(jobs, instances);

    System.out.printf(
        Locale.ROOT,
        "%d jobs on %d instances: allocation %.1f %%, slowdown %.1f;"
            + " EASY %.1f %% (%.1f to %.1f), %.1f (%.1f to %.1f)%n",
        jobs.size(),
        instances,
        ours.cpuPercent().mean(),
        ours.tasks().meanSlowdown(),
        easy.getFirst().allocationPercent(),
        allocation.getMin(),
        allocation.getMax(),
        easy.getFirst().meanSlowdown(),
        slowdown.getMin(),
        slowdown.getMax());
    assertThat(ours.tasks().leftWaiting()).isZero();
    assertThat(ours.cpuPercent().mean()).isGreaterThanOrEqualTo(allocation.getMin() - ROUNDING);
    assertThat(ours.tasks().meanSlowdown()).isLessThanOrEqualTo(slowdown.getMax() + ROUNDING);
  }

  private Report.Run replay(List<Job> jobs, int instances) throws IOException {
    List<String> nodes = new ArrayList<>(List.of("sn,cpu_milli,memory_mib,gpu,model"));
    IntStream.range(0, instances)
        .forEach(id -> nodes.add("n%s,%s,1000,0,".formatted(id, 1_000 * NODES / instances)));
    List<String> lines = new ArrayList<>();
    for (Job job : jobs) {
      lines.add(
          "%s %s -1 %s %s -1 -1 -1 %s"
                  .formatted(lines.size(), job.arrival(), job.duration(), job.nodes(), job.limit())
              + " -1".repeat(9));
    }
    return ReplayCommand.run(
            Stream.of(
                "--json",
                "--nodes",
                Files.write(folder.resolve("nodes.csv"), nodes),
                "--swf",
                Files.write(folder.resolve("jobs.swf"), lines)))
        .report()
        .runs()
        .getFirst();
  }

  /** Lengthens each limit by up to 2 %. */
  private static List<Job> blurred(List<Job> jobs, int seed) {
    Random random = new Random(seed);
    return jobs.stream()
        .map(job ->
            new Job(
                job.arrival(),
                job.duration(),
                job.limit() + random.nextLong(1 + job.limit() / 50),
                job.nodes()))
        .toList();
  }

  private static List<Job> generated() {
    Random random = new Random(1);
    List<Job> jobs = new ArrayList<>();
    for (long arrival = 0; jobs.size() < 300; arrival += random.nextInt(1, 2_000)) {
      long duration = (long) (60 * StrictMath.pow(400, random.nextDouble()));
      jobs.add(
          new Job(
              arrival,
              duration,
              duration * random.nextInt(1, 4),
              (int) StrictMath.pow(NODES + 1, random.nextDouble())));
    }
    return jobs;
  }

  /** Jobs take whole nodes. One without a limit gets twice its duration. */
  private static List<Job> read(Path file) throws IOException {
    Trace trace = SwfTrace.read(file, null).withLimits(2);
    long largest =
        trace.tasks().stream().mapToLong(task -> task.demand().cpu()).max().orElseThrow();
    return trace.tasks().stream()
        .limit(Integer.getInteger("swf.jobs", Trace.TASKS_MAX))
        .map(task ->
            new Job(
                task.arrival() / 1_000,
                task.duration() / 1_000,
                Objects.requireNonNull(task.terms().limitSeconds()),
                (int) Math.ceilDiv(task.demand().cpu() * NODES, largest)))
        .toList();
  }
}
