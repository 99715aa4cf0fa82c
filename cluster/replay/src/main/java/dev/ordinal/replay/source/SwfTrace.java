package dev.ordinal.replay.source;

import com.google.common.base.Splitter;
import com.google.common.primitives.ImmutableLongArray;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Standard Workload Format of the Parallel Workloads Archive: comments that begin with a
 * semicolon, and a line of 18 numbers for each job, in which -1 means unknown.
 */
public final class SwfTrace {
  private static final List<String> FIELDS =
      List.of(
          "job number",
          "submit time",
          "wait time",
          "run time",
          "allocated processors",
          "average CPU time",
          "used memory",
          "requested processors",
          "requested time",
          "requested memory",
          "status",
          "user",
          "group",
          "executable",
          "queue",
          "partition",
          "preceding job",
          "think time");
  private static final Set<String> UNUSED =
      Set.of(
          "wait time",
          "average CPU time",
          "used memory",
          "status",
          "executable",
          "partition",
          "preceding job",
          "think time");

  private static final Pattern SIZE =
      Pattern.compile("(?i);\\s*Max(Procs|Nodes)\\s*:\\s*(\\d{1,7})\\b.*");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,12}(\\.\\d+)?");
  private static final Splitter WORDS = Splitter.onPattern("[\\s,;]+").omitEmptyStrings();
  private static final int LINE_BYTES_MAX = 64 << 10;
  private static final long VALUE_MAX = 4_000_000_000L;
  private static final long PROCESSORS_MAX = Integer.MAX_VALUE / CsvTrace.CORE;
  private static final int KIB = 1_024;

  private final List<Job> jobs = new ArrayList<>();

  /** The numbers of processors and nodes that the header states, by the word in lower case. */
  private final Map<String, Long> sizes = new HashMap<>();

  private record Job(ImmutableLongArray values) {
    long get(String field) {
      return values.get(FIELDS.indexOf(field));
    }

    boolean uses(String field, boolean hasMemory) {
      return switch (field) {
        case "requested memory" -> hasMemory;
        case "requested processors" -> get(field) == processors();
        case "user" -> get("group") < 0;
        default -> !UNUSED.contains(field);
      };
    }

    long processors() {
      return get("allocated processors") > 0
          ? get("allocated processors")
          : get("requested processors");
    }
  }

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
      reader.readLines(file, new TextLines(in, LINE_BYTES_MAX));
    }
    long processors = reader.processors();
    TraceBuilder trace =
        nodes == null
            ? new TraceBuilder(
                List.of(
                    new TraceInstance(
                        "all", new Resources(processors * CsvTrace.CORE, 0, 0), List.of())))
            : CsvTrace.onNodes(nodes);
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
    Matcher size = SIZE.matcher(line);
    List<String> words = WORDS.splitToList(line);
    if (size.matches()) {
      sizes.put(size.group(1).toLowerCase(Locale.ROOT), Long.parseLong(size.group(2)));
    } else if (!words.isEmpty()
        && !line.startsWith(";")
        && !line.startsWith("#")
        && (!jobs.isEmpty() || words.getFirst().matches("\\d+"))) {
      Trace.requireTasksWithinLimit(jobs.size() + 1L);
      jobs.add(job(words));
    }
  }

  private static Job job(List<String> words) {
    if (words.size() != FIELDS.size()) {
      throw new IllegalArgumentException(
          "a job has %d fields in the Standard Workload Format, and this line has %d"
              .formatted(FIELDS.size(), words.size()));
    }
    long[] values = new long[FIELDS.size()];
    for (int index = 0; index < values.length; index++) {
      String word = words.get(index);
      long most = FIELDS.get(index).endsWith("processors") ? PROCESSORS_MAX : VALUE_MAX;
      if (!NUMBER.matcher(word).matches() || Double.parseDouble(word) > most) {
        throw new IllegalArgumentException(
            "the %s is '%s'; it must be a number up to %d, or -1"
                .formatted(FIELDS.get(index), word, most));
      }
      values[index] = Math.round(Double.parseDouble(word));
    }
    return new Job(ImmutableLongArray.copyOf(values));
  }

  /** Without a header, the largest job shows how many there are at least. */
  private long processors() {
    long largest = jobs.stream().mapToLong(Job::processors).reduce(1, Math::max);
    return Math.min(
        PROCESSORS_MAX,
        sizes.getOrDefault("procs", Math.max(largest, sizes.getOrDefault("nodes", 0L))));
  }

  private void addJobs(TraceBuilder trace, boolean hasMemory) {
    Set<String> names = new HashSet<>();
    for (Job job : jobs) {
      if (job.processors() <= 0 || job.get("run time") < 0 || job.get("submit time") < 0) {
        trace.skip();
        continue;
      }
      String name = "job-" + job.get("job number");
      trace.add(task(job, names.add(name) ? name : name + "-" + trace.size(), trace, hasMemory));
    }
    trace.noteUnused(
        FIELDS.stream()
            .filter(field ->
                jobs.stream().anyMatch(job -> job.get(field) >= 0 && !job.uses(field, hasMemory)))
            .toList());
  }

  private static TraceTask task(Job job, String name, TraceBuilder trace, boolean hasMemory) {
    long memory =
        hasMemory
            ? Math.ceilDiv(Math.max(0, job.get("requested memory")) * job.processors(), KIB)
            : 0;
    Resources total = new Resources(job.processors() * CsvTrace.CORE, memory, 0);
    int count = trace.tasksFor(total);
    long limit = job.get("requested time");
    return new TraceTask(
        name,
        job.get("queue") < 0 ? CsvTrace.NO_CLASS : "queue-" + job.get("queue"),
        0,
        TraceBuilder.part(total, count),
        job.get("submit time") * CsvTrace.SECOND,
        job.get("run time") * CsvTrace.SECOND,
        null,
        new Terms(
            count, share(job), null, limit > 0 ? Math.min(limit, Terms.LIMIT_SECONDS_MAX) : null));
  }

  private static @Nullable String share(Job job) {
    return Stream.of("group", "user")
        .filter(field -> job.get(field) >= 0)
        .map(field -> field + "-" + job.get(field))
        .findFirst()
        .orElse(null);
  }
}
