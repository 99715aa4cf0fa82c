package dev.ordinal.replay.source;

import com.google.common.base.Splitter;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dev.ordinal.common.Printable;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.terminal.TextLines;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Standard Workload Format of the Parallel Workloads Archive: comments that begin with a
 * semicolon, and a line of 18 numbers for each job, in which -1 means unknown.
 */
public final class SwfTrace {
  private static final Splitter WORDS = Splitter.onPattern("[\\s,;]+").omitEmptyStrings();
  private static final int LINE_CHARACTERS_MAX = 64 << 10;
  private static final int KIB = 1_024;

  private final SwfHeader header = new SwfHeader();
  private final List<SwfJob> records = new ArrayList<>();
  private int titles;

  private SwfTrace() {}

  /**
   * Reads a file, which may be compressed with gzip.
   *
   * @param nodes the instances, as for {@link CsvTrace}; null: one with all processors
   */
  public static Trace read(Path file, @Nullable Path nodes) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new NoSuchFileException(
          file.toString(), null, "expected a file in the Standard Workload Format");
    }
    SwfTrace reader = new SwfTrace();
    try (InputStream in = unpacked(file)) {
      reader.readLines(file, new TextLines(in, LINE_CHARACTERS_MAX));
    }
    long processors = reader.header.processors(reader.largestJob());
    TraceBuilder trace =
        nodes == null
            ? new TraceBuilder(
                List.of(
                    new TraceInstance(
                        "all", new Resources(processors * CsvTrace.CORE, 0, 0), List.of())))
            : CsvTrace.onNodes(nodes);
    if (nodes == null) {
      reader.header.notePool(processors, trace);
    }
    reader.addJobs(trace, nodes != null);
    return trace.build(
        String.valueOf(file.getFileName()),
        nodes == null
            ? "one pool of %d processors".formatted(processors)
            : String.valueOf(nodes.getFileName()));
  }

  private static InputStream unpacked(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file));
    in.mark(2);
    int magic = in.read() | in.read() << Byte.SIZE;
    in.reset();
    return magic == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(in) : in;
  }

  private void readLines(Path file, TextLines lines) throws IOException {
    try {
      for (String text = lines.next(); text != null; text = lines.next()) {
        readLine(text.replace("\"", "").strip());
      }
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          Printable.line("%s line %d: %s".formatted(file, lines.number(), wrong.getMessage())),
          wrong);
    }
  }

  /** Any text before the first job is a title, or the names of the fields. */
  private void readLine(String line) {
    List<String> words = WORDS.splitToList(line);
    if (words.isEmpty() || line.startsWith(";") || line.startsWith("#")) {
      header.read(line);
    } else if (records.isEmpty() && !SwfJob.NUMBER.matcher(words.getFirst()).matches()) {
      titles++;
    } else {
      Trace.requireTasksWithinLimit(records.size() + 1L);
      records.add(SwfJob.parse(words));
    }
  }

  private long largestJob() {
    return records.stream().mapToLong(SwfJob::processors).reduce(1, Math::max);
  }

  /** A job that was preempted has a line for each part, and perhaps one for the whole. */
  private List<SwfJob> jobs(TraceBuilder trace) {
    Set<String> whole =
        records.stream()
            .filter(job -> !job.isPartial())
            .map(SwfJob::name)
            .collect(Collectors.toSet());
    ListMultimap<String, SwfJob> parts =
        Multimaps.index(records.stream().filter(SwfJob::isPartial).iterator(), SwfJob::name);
    List<SwfJob> jobs = new ArrayList<>();
    Set<String> joined = new HashSet<>();
    for (SwfJob record : records) {
      if (!record.isPartial()) {
        jobs.add(record);
      } else if (joined.add(record.name())) {
        trace.count("Jobs that ran in several parts, and now run in one piece", record.name());
        if (!whole.contains(record.name())) {
          jobs.add(SwfJob.join(parts.get(record.name())));
        }
      }
    }
    return jobs;
  }

  private void addJobs(TraceBuilder trace, boolean hasNodes) {
    Set<String> names = new HashSet<>();
    for (SwfJob job : jobs(trace)) {
      String name = job.name();
      if (!job.hasRun()) {
        trace.skip();
      } else if (names.add(name)) {
        trace.add(task(job, name, trace, hasNodes));
      } else {
        trace.count("Lines that repeat a job number, and count as further jobs", name);
        trace.add(task(job, name + "-" + trace.size(), trace, hasNodes));
      }
    }
    trace.noteUnused(
        SwfJob.FIELDS.stream()
            .filter(field -> records.stream().anyMatch(job -> job.ignores(field, hasNodes)))
            .toList());
    header.note(records.size(), hasNodes, trace);
    if (titles > 0) {
      trace.note("Lines of text before the first job, which are left out: %d.".formatted(titles));
    }
  }

  private TraceTask task(SwfJob job, String name, TraceBuilder trace, boolean hasMemory) {
    if (job.get("preceding job") > 0) {
      trace.count("Jobs that arrive at their submit time, not after their preceding job", name);
    }
    // The format gives memory in KiB for each processor.
    long memory =
        hasMemory
            ? Math.ceilDiv(Math.max(0, job.get("requested memory")) * job.processors(), KIB)
            : 0;
    Resources total = new Resources(job.processors() * CsvTrace.CORE, memory, 0);
    TraceBuilder.Gang gang = trace.divide(name, total, List.of(), 0);
    return new TraceTask(
        name,
        job.get("queue") < 0 ? CsvTrace.NO_CLASS : "queue-" + job.get("queue"),
        0,
        gang.demand(),
        job.millis("submit time"),
        job.millis("run time"),
        null,
        new Terms(gang.count(), share(job), null, limitSeconds(job, trace)));
  }

  private @Nullable Long limitSeconds(SwfJob job, TraceBuilder trace) {
    long limit = job.get("requested time");
    if (limit <= 0) {
      return null;
    } else if (header.allowsOveruse() && job.get("run time") > limit) {
      trace.count(
          "Jobs whose time limit is raised to their run time, for AllowOveruse", job.name());
      limit = job.get("run time");
    }
    if (limit > Terms.LIMIT_SECONDS_MAX) {
      trace.count(
          "Jobs whose time limit is lowered to the longest that a task can have", job.name());
    }
    return Math.min(limit, Terms.LIMIT_SECONDS_MAX);
  }

  private static @Nullable String share(SwfJob job) {
    return Stream.of("group", "user")
        .filter(field -> job.get(field) >= 0)
        .map(field -> field + "-" + job.get(field))
        .findFirst()
        .orElse(null);
  }
}
