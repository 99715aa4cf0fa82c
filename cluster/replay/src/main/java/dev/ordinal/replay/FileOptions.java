package dev.ordinal.replay;

import dev.ordinal.replay.source.CsvTrace;
import dev.ordinal.replay.source.SacctTrace;
import dev.ordinal.replay.source.SwfTrace;
import dev.ordinal.replay.source.TiresiasTrace;
import dev.ordinal.replay.trace.Pressure;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A trace in files: a picocli mixin. */
final class FileOptions {
  @Option(
      names = "--nodes",
      paramLabel = "FILE",
      description = "The instances, as CSV: sn, cpu_milli, memory_mib, gpu, model.")
  private @Nullable Path nodes;

  @Option(
      names = "--pods",
      paramLabel = "FILE",
      description =
          "The tasks, as CSV: name, cpu_milli, memory_mib, num_gpu, gpu_milli, and optionally"
              + " creation_time, deletion_time, qos, priority, gpu_spec, count, share, precedence,"
              + " time_limit.")
  private @Nullable Path pods;

  @Option(
      names = "--swf",
      paramLabel = "FILE",
      description =
          "The jobs, in the Standard Workload Format. Without --nodes they share one pool.")
  private @Nullable Path swf;

  @Option(
      names = "--sacct",
      paramLabel = "FILE",
      description = "The jobs, as Slurm's 'sacct --parsable2' prints them.")
  private @Nullable Path sacct;

  @Option(
      names = "--tiresias",
      paramLabel = "FILE",
      description = "Jobs that need only GPUs, as CSV: job_id, num_gpu, submit_time, duration.")
  private @Nullable Path tiresias;

  @Within.Decimal(min = 1, max = 1000)
  @Option(
      names = "--limit-factor",
      paramLabel = "FACTOR",
      description = "Give a task without a time limit a limit of FACTOR times its run time.")
  private @Nullable Double limitFactor;

  @Option(
      names = "--skip",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      defaultValue = "0s",
      description = "Leave out the tasks that arrive in this first part, such as 110d.")
  private Duration skip = Duration.ZERO;

  @Within(min = 1)
  @Option(
      names = "--compress",
      paramLabel = "N",
      description = "Let the tasks arrive N times as fast. They run as long as before.")
  private long compress = 1;

  @Within.Decimal(min = 0.001, max = 1000)
  @Option(
      names = "--load",
      paramLabel = "FACTOR",
      description = "Multiply the number of tasks, by copying or dropping random ones.")
  private double load = 1;

  @Option(names = "--endless", description = "Let no task end, to see how full the cluster gets.")
  private boolean endless;

  Trace read(long seed) throws IOException {
    Trace trace = limitFactor == null ? read() : read().withLimits(limitFactor);
    return new Pressure(skip, compress, load, endless).applyTo(trace, seed);
  }

  private Trace read() throws IOException {
    if (Stream.of(pods, swf, sacct, tiresias).filter(Objects::nonNull).count() > 1) {
      throw new IllegalArgumentException(
          "name the tasks with only one of --pods, --swf, --sacct and --tiresias");
    } else if (endless && limitFactor != null) {
      throw new IllegalArgumentException(
          "--endless removes all time limits; leave --limit-factor out");
    } else if (swf != null) {
      return SwfTrace.read(swf, nodes);
    } else if (nodes != null && sacct != null) {
      return SacctTrace.read(sacct, nodes);
    } else if (nodes != null && tiresias != null) {
      return TiresiasTrace.read(tiresias, nodes);
    } else if (nodes != null && pods != null) {
      return CsvTrace.read(nodes, pods);
    }
    throw new IllegalArgumentException(
        "name a trace with --nodes and --pods, --sacct or --tiresias, or with --swf,"
            + " or a span of a real cluster with --since");
  }
}
