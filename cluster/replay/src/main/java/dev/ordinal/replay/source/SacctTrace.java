package dev.ordinal.replay.source;

import com.google.common.collect.Comparators;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the output of Slurm's {@code sacct --parsable2}, also after a spreadsheet has saved it. */
public final class SacctTrace {
  private static final String ID = "jobid";
  private static final String SUBMIT = "submit";

  /** The fields that may give each value, the best first. */
  private static final List<String> SHARE = List.of("account", "user");

  private static final List<String> CLASS = List.of("qos", "partition");
  private static final String FORMAT =
      "--format=JobID,Submit,Eligible,Elapsed,State,Timelimit,AllocTRES,ReqTRES,Account,QOS";

  private final TraceBuilder trace;
  private final SacctColumns columns;
  private final SacctSizes sizes;
  private final Map<CsvRow, TraceTask> jobs = new LinkedHashMap<>();
  private final Set<String> names = new HashSet<>();

  /** Holds one spelling of each share and class. Lower case wins, as that is Slurm's. */
  private final Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final FileDates dates;

  private SacctTrace(TraceBuilder trace, List<CsvRow> rows) {
    this.trace = trace;
    this.columns = new SacctColumns(rows.getFirst().header());
    this.sizes = new SacctSizes(columns, trace);
    for (List<String> kind : List.of(SHARE, CLASS)) {
      texts(rows, kind).forEach(text -> spellings.merge(kind + text, text, Comparators::max));
    }
    this.dates = new FileDates(texts(rows, List.of(SUBMIT, "eligible", "start", "end")));
  }

  /** Reads the jobs of {@code file}. {@code nodes} has the instances, as for {@link CsvTrace}. */
  public static Trace read(Path file, Path nodes) throws IOException {
    TraceBuilder trace = CsvTrace.onNodes(nodes);
    List<CsvRow> rows = CsvTable.read(file, List.of(SUBMIT), row -> row);
    SacctTrace reader = new SacctTrace(trace, rows);
    reader.checkColumns();
    for (CsvRow row : rows) {
      reader.read(row);
    }
    trace.addRows(reader.jobs, reader.columns.used());
    return trace.build(String.valueOf(file.getFileName()), String.valueOf(nodes.getFileName()));
  }

  private void checkColumns() {
    if (!columns.has(ID)) {
      throw new IllegalArgumentException("the jobs have no column JobID; run sacct with " + FORMAT);
    } else if (!columns.has("elapsed")
        && !columns.has("elapsedraw")
        && !(columns.has("start") && columns.has("end"))) {
      throw new IllegalArgumentException("the jobs have no run time; run sacct with " + FORMAT);
    } else if (!sizes.hasColumns()) {
      throw new IllegalArgumentException("the jobs have no size; run sacct with " + FORMAT);
    }
  }

  private Stream<String> texts(List<CsvRow> rows, List<String> fields) {
    return rows.stream().flatMap(row -> fields.stream().map(field -> columns.peek(row, field)));
  }

  private Optional<String> name(CsvRow row, List<String> kind) {
    return columns.name(row, kind).map(text -> spellings.getOrDefault(kind + text, text));
  }

  private void read(CsvRow row) throws MalformedCsvException {
    String id = columns.name(row, List.of(ID)).orElse("");
    if (id.contains("[")) {
      trace.count("Ranges of array tasks that never started, and are left out", id);
    } else if (id.contains(".")) {
      trace.count("Job steps, which are left out because their jobs hold the resources", id);
    } else {
      job(row, "job-" + id.replace('/', '_'))
          .ifPresentOrElse(job -> jobs.put(row, job), trace::skip);
    }
  }

  private Optional<TraceTask> job(CsvRow row, String name) throws MalformedCsvException {
    Optional<Long> submitted = time(row, SUBMIT);
    Optional<Long> ran = ranSeconds(row);
    if (submitted.isEmpty() || ran.isEmpty()) {
      return Optional.empty();
    }
    Optional<TraceBuilder.Gang> gang = sizes.of(row, name);
    if (gang.isEmpty()) {
      return Optional.empty();
    }
    boolean isNew = names.add(name);
    countDepartures(row, name, isNew);
    String share = trace.share(name(row, SHARE).orElse(""));
    return Optional.of(
        new TraceTask(
            isNew ? name : name + "-" + jobs.size(),
            name(row, CLASS).orElse(CsvTrace.NO_CLASS),
            0,
            gang.get().demand(),
            arrival(row, name, submitted.get()) * CsvTrace.SECOND,
            ran.get() * CsvTrace.SECOND,
            null,
            new Terms(gang.get().count(), share, null, limitSeconds(row, name))));
  }

  private void countDepartures(CsvRow row, String job, boolean isNew) {
    if (!isNew) {
      trace.count("Rows that repeat a job, as after a requeue, and count as further jobs", job);
    }
    if (job.contains("+")) {
      trace.count("Components of heterogeneous jobs, which start independently", job);
    }
    if (columns.peek(row, "state").matches("(?i)running|suspended|r|s")
        || columns.peek(row, "end").equalsIgnoreCase("unknown")) {
      trace.count("Jobs that had not ended, and run only as long as they had by then", job);
    }
  }

  /** A job cannot start while it is held, or waits for another job or for its time. */
  private long arrival(CsvRow row, String job, long submitted) throws MalformedCsvException {
    long eligible = time(row, "eligible").orElse(submitted);
    if (eligible > submitted) {
      trace.count("Jobs that arrive when they became eligible, whatever they waited for", job);
    }
    return Math.max(submitted, eligible);
  }

  private Optional<Long> time(CsvRow row, String field) throws MalformedCsvException {
    return columns.value(row, List.of(field), dates::seconds);
  }

  private Optional<Long> span(CsvRow row, String field) throws MalformedCsvException {
    return columns.value(row, List.of(field), SlurmValues::seconds);
  }

  /** A job that was cancelled in the queue has no start, and an elapsed time of zero. */
  private Optional<Long> ranSeconds(CsvRow row) throws MalformedCsvException {
    Optional<Long> start = time(row, "start");
    Optional<Long> raw = columns.value(row, List.of("elapsedraw"), SlurmValues::count);
    Optional<Long> elapsed = raw.isPresent() ? raw : span(row, "elapsed");
    if (columns.has("start") && start.isEmpty()) {
      return Optional.empty();
    } else if (elapsed.isPresent()) {
      return elapsed.filter(seconds -> seconds > 0 || start.isPresent());
    }
    // Slurm does not count a suspension as elapsed time.
    long suspended = span(row, "suspended").orElse(0L);
    return time(row, "end")
        .flatMap(end -> start.map(from -> end - from - suspended))
        .filter(seconds -> seconds >= 0);
  }

  private @Nullable Long limitSeconds(CsvRow row, String job) throws MalformedCsvException {
    String field = columns.has("timelimit") ? "timelimit" : "timelimitraw";
    Optional<Long> limit =
        columns.has("timelimit")
            ? span(row, field)
            : columns
                .value(row, List.of(field), SlurmValues::count)
                .map(minutes -> Duration.ofMinutes(minutes).toSeconds());
    if (columns.peek(row, field).matches("(?i)partition_limit|invalid|unknown")) {
      trace.count("Jobs that get no time limit, because the file does not state theirs", job);
    } else if (limit.orElse(0L) > Terms.LIMIT_SECONDS_MAX) {
      trace.count("Jobs that get no time limit, because theirs is too long for a task", job);
    }
    return limit.filter(seconds -> seconds > 0 && seconds <= Terms.LIMIT_SECONDS_MAX).orElse(null);
  }
}
