package dev.ordinal.replay.source;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what Slurm's jobs need, and counts what of that a replay cannot model. */
record SacctSizes(SacctColumns columns, TraceBuilder trace) {
  /** The fields that may give each value, the best first. */
  private static final List<String> RESOURCES = List.of("alloctres", "reqtres");

  private static final List<String> CPUS = List.of("alloccpus", "ncpus", "reqcpus");
  private static final List<String> NODES = List.of("allocnodes", "nnodes", "reqnodes");

  boolean hasColumns() {
    return Stream.concat(RESOURCES.stream(), CPUS.stream()).anyMatch(columns::has);
  }

  /** Returns nothing if the row has no processors. */
  Optional<TraceBuilder.Gang> of(CsvRow row, String job) throws MalformedCsvException {
    Tres had = columns.value(row, RESOURCES, Tres::parse).orElse(Tres.NONE);
    long cpus = had.cpus() > 0 ? had.cpus() : count(row, CPUS);
    if (cpus == 0) {
      return Optional.empty();
    }
    long nodes = had.nodes() > 0 ? had.nodes() : count(row, NODES);
    long mib =
        had.mib() > 0
            ? had.mib()
            : columns.value(row, List.of("reqmem"), text -> mib(text, cpus, nodes)).orElse(0L);
    if (mib == 0) {
      trace.count("Jobs without a known amount of memory, which take none", job);
    }
    had.others().forEach(name -> trace.count("Jobs whose %s is not modelled".formatted(name), job));
    Resources total = new Resources(cpus * CsvTrace.CORE, mib, had.gpus() * Gpu.WHOLE);
    return Optional.of(trace.divide(job, total, models(row, had, job), Math.toIntExact(nodes)));
  }

  private long count(CsvRow row, List<String> fields) throws MalformedCsvException {
    return columns.value(row, fields, SlurmValues::count).orElse(0L);
  }

  /** Before Slurm 21.08, a last letter says whether the amount is for each CPU or node. */
  private static long mib(String text, long cpus, long nodes) {
    long mib = SlurmValues.mib(text.replaceFirst("(?i)[cn?]$", ""));
    String lower = text.toLowerCase(Locale.ROOT);
    if (lower.endsWith("n") && nodes == 0 && mib > 0) {
      throw new IllegalArgumentException("a total, unless the column NNodes gives the nodes");
    }
    return lower.endsWith("n") ? mib * nodes : mib * (lower.endsWith("c") ? cpus : 1);
  }

  /** A job is bound to the types that it asked for. Without a request, to those that it had. */
  private List<String> models(CsvRow row, Tres had, String job) throws MalformedCsvException {
    Tres asked =
        columns
            .value(row, List.of("reqtres"), Tres::parse)
            .filter(request -> request.gpus() > 0)
            .orElse(had);
    if (asked.gpuTypes().isEmpty()) {
      if (!had.gpuTypes().isEmpty()) {
        trace.count("Jobs that asked for any GPU, and may get another model than they had", job);
      }
      return List.of();
    } else if (trace.gpuModels().allMatch(String::isEmpty)) {
      trace.count("Jobs whose GPU model is ignored, because no node names its model", job);
      return List.of();
    } else if (asked.typedGpus() < asked.gpus()) {
      trace.count("Jobs with a model for only some of their GPUs, which may get any model", job);
      return List.of();
    } else if (asked.gpuTypes().size() > 1) {
      trace.count("Jobs with GPUs of several models, which may get any mix of those", job);
    }
    return asked.gpuTypes().stream().flatMap(this::spellings).toList();
  }

  /** Slurm writes a type in lower case. */
  private Stream<String> spellings(String type) {
    List<String> found = trace.gpuModels().filter(type::equalsIgnoreCase).toList();
    return found.isEmpty() ? Stream.of(type) : found.stream();
  }
}
