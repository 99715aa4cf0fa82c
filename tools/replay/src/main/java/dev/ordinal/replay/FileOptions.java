package dev.ordinal.replay;

import dev.ordinal.replay.source.CsvTrace;
import dev.ordinal.replay.trace.Pressure;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A trace in CSV files: a picocli mixin. */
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
              + " creation_time, deletion_time, qos, priority, gpu_spec.")
  private @Nullable Path pods;

  @Option(
      names = "--skip",
      paramLabel = "DURATION",
      converter = Durations.Converter.class,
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
    if (nodes == null || pods == null) {
      throw new IllegalArgumentException(
          "name a trace with --nodes and --pods, or a span of a real cluster with --since");
    }
    return new Pressure(skip, compress, load, endless).applyTo(CsvTrace.read(nodes, pods), seed);
  }
}
