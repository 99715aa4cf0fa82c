package dev.ordinal.replay.source;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
  private final Map<CsvRow, TraceTask> jobs = new LinkedHashMap<>();
  private final Set<String> names = new HashSet<>();

  /** The columns that have given a value. */
  private final Set<String> used = new HashSet<>();

  /** Holds the file's columns by Slurm's names, so that {@code Job ID} counts as {@code JobID}. */
  private final Map<String, String> columns = new HashMap<>();

  /** Holds one spelling of each share and class. Lower case wins, as that is Slurm's. */
  private final Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final FileDates dates;

  private SacctTrace(TraceBuilder trace, List<CsvRow> rows) {
    this.trace = trace;
    rows.getFirst().header().stream()
        .map(CsvRow::columnOf)
        .forEach(column -> columns.putIfAbsent(column.replace("_", ""), column));
    used.add(column(ID));
    for (List<String> kind : List.of(SHARE, CLASS)) {
      texts(rows, kind).forEach(text -> spellings.merge(kind + text, text, Comparators::max));
    }
    this.dates = new FileDates(texts(rows, List.of(SUBMIT, "start", "end")));
  }

  /** Reads the jobs of {@code file}. {@code nodes} has the instances, as for {@link CsvTrace}. */
  public static Trace read(Path file, Path nodes) throws IOException {
    TraceBuilder trace = CsvTrace.onNodes(nodes);
    List<CsvRow> rows = CsvTable.read(file, List.of(SUBMIT), row -> row);
    SacctTrace reader = new SacctTrace(trace, rows);
    reader.checkColumns();
    for (CsvRow row : rows) {
      // A row whose ID has a dot is a step of a job, and no further work.
      if (!row.text(reader.column(ID)).contains(".")) {
        reader.job(row).ifPresentOrElse(job -> reader.jobs.put(row, job), trace::skip);
      }
    }
    trace.addRows(reader.jobs, reader.used);
    return trace.build(String.valueOf(file.getFileName()), String.valueOf(nodes.getFileName()));
  }

  private void checkColumns() {
    if (!has(ID)) {
      throw new IllegalArgumentException("the jobs have no column JobID; run sacct with " + FORMAT);
    } else if (!has("elapsed") && !has("elapsedraw") && !(has("start") && has("end"))) {
      throw new IllegalArgumentException("the jobs have no run time; run sacct with " + FORMAT);
    } else if (Stream.concat(RESOURCES.stream(), CPUS.stream()).noneMatch(this::has)) {
      throw new IllegalArgumentException("the jobs have no size; run sacct with " + FORMAT);
    }
  }

  private boolean has(String field) {
    return columns.containsKey(field);
  }

  private String column(String field) {
    return columns.getOrDefault(field, field);
  }

  private Stream<String> texts(List<CsvRow> rows, List<String> fields) {
    return rows.stream().flatMap(row -> fields.stream().map(this::column).map(row::text));
  }

  private Optional<String> name(CsvRow row, List<String> kind) throws MalformedCsvException {
    return value(row, kind, text -> spellings.getOrDefault(kind + text, text));
  }

  private Optional<TraceTask> job(CsvRow row) throws MalformedCsvException {
    Optional<Long> submitted = value(row, List.of(SUBMIT), dates::seconds);
    Optional<Long> ran = ranSeconds(row);
    Optional<Size> size = size(row);
    if (submitted.isEmpty() || ran.isEmpty() || size.isEmpty()) {
      return Optional.empty();
    }
    Resources total = size.get().total;
    int count = size.get().nodes > 0 ? Math.toIntExact(size.get().nodes) : trace.tasksFor(total);
    String name = "job-" + row.text(column(ID)).replace('/', '_');
    Terms terms =
        new Terms(
            count, name(row, SHARE).map(Terms::shareOf).orElse(null), null, limitSeconds(row));
    return Optional.of(
        new TraceTask(
            names.add(name) ? name : name + "-" + jobs.size(),
            name(row, CLASS).orElse(CsvTrace.NO_CLASS),
            0,
            TraceBuilder.part(total, count),
            submitted.get() * CsvTrace.SECOND,
            ran.get() * CsvTrace.SECOND,
            null,
            terms));
  }

  /** A job that was cancelled in the queue has no start, and an elapsed time of zero. */
  private Optional<Long> ranSeconds(CsvRow row) throws MalformedCsvException {
    Optional<Long> start = value(row, List.of("start"), dates::seconds);
    Optional<Long> elapsed =
        has("elapsedraw")
            ? value(row, List.of("elapsedraw"), SlurmValues::count)
            : value(row, List.of("elapsed"), SlurmValues::seconds);
    if (has("start") && start.isEmpty()) {
      return Optional.empty();
    } else if (elapsed.isPresent()) {
      return elapsed.filter(seconds -> seconds > 0 || start.isPresent());
    }
    return value(row, List.of("end"), dates::seconds)
        .flatMap(end -> start.map(from -> Math.max(0, end - from)));
  }

  private @Nullable Long limitSeconds(CsvRow row) throws MalformedCsvException {
    Optional<Long> limit =
        has("timelimit")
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
  private <T> Optional<T> value(CsvRow row, List<String> fields, Function<String, T> parser)
      throws MalformedCsvException {
    for (String column : Lists.transform(fields, this::column)) {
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
