package dev.ordinal.replay.source;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.Gpu;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the output of Slurm's {@code sacct --parsable2}, also after a spreadsheet has saved it. */
public final class SacctTrace {
  private static final String ID = "jobid";
  private static final String SUBMIT = "submit";

  /** The columns that may give each value, the best first. */
  private static final List<String> RESOURCES = List.of("alloctres", "reqtres");

  private static final List<String> CPUS = List.of("alloccpus", "ncpus", "reqcpus");
  private static final List<String> NODES = List.of("allocnodes", "nnodes", "reqnodes");
  private static final List<String> SHARE = List.of("account", "user");
  private static final List<String> CLASS = List.of("qos", "partition");
  private static final String FORMAT =
      "--format=JobID,Submit,Elapsed,Timelimit,AllocTRES,Account,QOS";

  private final TraceBuilder trace;
  private final Set<String> names = new HashSet<>();

  /** The columns that have given a value. */
  private final Set<String> used = new HashSet<>(List.of(ID));

  private SacctTrace(TraceBuilder trace) {
    this.trace = trace;
  }

  /** Reads the jobs of {@code file}. {@code nodes} has the instances, as for {@link CsvTrace}. */
  public static Trace read(Path file, Path nodes) throws IOException {
    SacctTrace reader = new SacctTrace(new TraceBuilder(CsvTrace.readInstances(nodes)));
    List<List<String>> headers = CsvTable.read(file, List.of(ID, SUBMIT), reader::add);
    reader.trace.noteUnused(CsvTrace.unused(headers.getFirst(), reader.used));
    return reader.trace.build(
        String.valueOf(file.getFileName()), String.valueOf(nodes.getFileName()));
  }

  /** Returns the header. A row whose ID has a dot is a step of a job, and no further work. */
  private List<String> add(CsvRow row) throws MalformedCsvException {
    if (!row.has("elapsed") && !row.has("elapsedraw") && !(row.has("start") && row.has("end"))) {
      throw new IllegalArgumentException("the jobs have no run time; run sacct with " + FORMAT);
    } else if (Stream.concat(RESOURCES.stream(), CPUS.stream()).noneMatch(row::has)) {
      throw new IllegalArgumentException("the jobs have no size; run sacct with " + FORMAT);
    } else if (!row.text(ID).contains(".")) {
      job(row).ifPresentOrElse(trace::add, trace::skip);
    }
    return row.header();
  }

  private Optional<TraceTask> job(CsvRow row) throws MalformedCsvException {
    Optional<Long> submitted = value(row, List.of(SUBMIT), SlurmValues::moment);
    Optional<Long> ran = ranSeconds(row);
    Optional<Size> size = size(row);
    if (submitted.isEmpty() || ran.isEmpty() || size.isEmpty()) {
      return Optional.empty();
    }
    Resources total = size.get().total;
    int count = size.get().nodes > 0 ? Math.toIntExact(size.get().nodes) : trace.tasksFor(total);
    String name = "job-" + row.text(ID).replace('/', '_');
    Terms terms =
        new Terms(
            count,
            value(row, SHARE, text -> text).map(Terms::shareOf).orElse(null),
            null,
            limitSeconds(row));
    return Optional.of(
        new TraceTask(
            names.add(name) ? name : name + "-" + trace.size(),
            value(row, CLASS, text -> text).orElse(CsvTrace.NO_CLASS),
            0,
            TraceBuilder.part(total, count),
            submitted.get() * CsvTrace.SECOND,
            ran.get() * CsvTrace.SECOND,
            null,
            terms));
  }

  /** A job that was cancelled in the queue has no start, and an elapsed time of zero. */
  private Optional<Long> ranSeconds(CsvRow row) throws MalformedCsvException {
    Optional<Long> start = value(row, List.of("start"), SlurmValues::moment);
    Optional<Long> elapsed =
        row.has("elapsedraw")
            ? value(row, List.of("elapsedraw"), SlurmValues::count)
            : value(row, List.of("elapsed"), SlurmValues::seconds);
    if (row.has("start") && start.isEmpty()) {
      return Optional.empty();
    } else if (elapsed.isPresent()) {
      return elapsed.filter(seconds -> seconds > 0 || start.isPresent());
    }
    return value(row, List.of("end"), SlurmValues::moment)
        .flatMap(end -> start.map(from -> Math.max(0, end - from)));
  }

  private @Nullable Long limitSeconds(CsvRow row) throws MalformedCsvException {
    Optional<Long> limit =
        row.has("timelimit")
            ? value(row, List.of("timelimit"), SlurmValues::seconds)
            : value(row, List.of("timelimitraw"), SlurmValues::count)
                .map(minutes -> Duration.ofMinutes(minutes).toSeconds());
    return limit.filter(seconds -> seconds > 0 && seconds <= Terms.LIMIT_SECONDS_MAX).orElse(null);
  }

  /** The size of a whole job, on so many nodes; 0: that is not known. */
  private record Size(Resources total, long nodes) {
    static Size of(String list) {
      Map<String, String> amounts = SlurmValues.resources(list);
      long typedGpus =
          amounts.entrySet().stream()
              .filter(each -> each.getKey().startsWith("gres/gpu:"))
              .mapToLong(each -> SlurmValues.count(each.getValue()))
              .sum();
      long gpus = Math.max(typedGpus, SlurmValues.count(amounts.getOrDefault("gres/gpu", "0")));
      return new Size(
          new Resources(
              SlurmValues.count(amounts.getOrDefault("cpu", "0")) * CsvTrace.CORE,
              SlurmValues.mib(amounts.getOrDefault("mem", "0")),
              gpus * Gpu.WHOLE),
          SlurmValues.count(amounts.getOrDefault("node", "0")));
    }
  }

  private Optional<Size> size(CsvRow row) throws MalformedCsvException {
    Optional<Size> listed = value(row, RESOURCES, Size::of);
    if (listed.isEmpty()) {
      long cpus = value(row, CPUS, SlurmValues::count).orElse(0L);
      long nodes = value(row, NODES, SlurmValues::count).orElse(0L);
      listed = Optional.of(new Size(new Resources(cpus * CsvTrace.CORE, 0, 0), nodes));
    }
    return listed.filter(size -> size.total.cpu() > 0);
  }

  /** Parses the first of these columns that has a value. */
  private <T> Optional<T> value(CsvRow row, List<String> columns, Function<String, T> parser)
      throws MalformedCsvException {
    for (String column : columns) {
      if (!SlurmValues.isMissing(row.text(column))) {
        used.add(column);
        try {
          return Optional.of(parser.apply(row.text(column)));
        } catch (IllegalArgumentException wrong) {
          throw row.malformed(column, String.valueOf(wrong.getMessage()));
        }
      }
    }
    return Optional.empty();
  }
}
