package dev.ordinal.replay.source;

import com.google.common.primitives.ImmutableDoubleArray;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A line of the Standard Workload Format. -1 means unknown, and times may have fractions. */
record SwfJob(ImmutableDoubleArray values) {
  static final List<String> FIELDS =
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
  static final Pattern NUMBER = Pattern.compile("-?\\d{1,12}(\\.\\d+)?");
  static final long PROCESSORS_MAX = Integer.MAX_VALUE / CsvTrace.CORE;

  private static final Set<String> UNUSED =
      Set.of(
          "wait time",
          "average CPU time",
          "used memory",
          "executable",
          "partition",
          "preceding job",
          "think time");
  private static final long VALUE_MAX = 4_000_000_000L;

  /** The statuses of a part that is continued, and of a last part that completed or failed. */
  private static final Set<Long> PARTIAL = Set.of(2L, 3L, 4L);

  private static final long CANCELLED = 5;

  static SwfJob parse(List<String> words) {
    if (words.size() != FIELDS.size()) {
      throw new IllegalArgumentException(
          "a job has %d fields in the Standard Workload Format, and this line has %d"
              .formatted(FIELDS.size(), words.size()));
    }
    double[] values = new double[FIELDS.size()];
    for (int index = 0; index < values.length; index++) {
      String word = words.get(index);
      long most = FIELDS.get(index).endsWith("processors") ? PROCESSORS_MAX : VALUE_MAX;
      if (!NUMBER.matcher(word).matches() || Double.parseDouble(word) > most) {
        throw new IllegalArgumentException(
            "the %s is '%s'; it must be a number up to %d, or -1"
                .formatted(FIELDS.get(index), word, most));
      }
      values[index] = Double.parseDouble(word);
    }
    return new SwfJob(ImmutableDoubleArray.copyOf(values));
  }

  /** Joins the partial executions of a job. Only the first has the time of submission. */
  static SwfJob join(List<SwfJob> parts) {
    double[] values = parts.getFirst().values.toArray();
    values[FIELDS.indexOf("run time")] =
        parts.stream().anyMatch(part -> part.exact("run time") < 0)
            ? -1
            : parts.stream().mapToDouble(part -> part.exact("run time")).sum();
    values[FIELDS.indexOf("allocated processors")] =
        (double) parts.stream().mapToLong(SwfJob::processors).reduce(-1, Math::max);
    return new SwfJob(ImmutableDoubleArray.copyOf(values));
  }

  private double exact(String field) {
    return values.get(FIELDS.indexOf(field));
  }

  /** Returns a field, rounded up. */
  long get(String field) {
    return (long) Math.ceil(exact(field));
  }

  long millis(String field) {
    return Math.round(exact(field) * CsvTrace.SECOND);
  }

  String name() {
    return "job-" + get("job number");
  }

  long processors() {
    return get("allocated processors") > 0
        ? get("allocated processors")
        : get("requested processors");
  }

  boolean isPartial() {
    return PARTIAL.contains(get("status"));
  }

  /** A run time of 0 is a very short job, unless the job was cancelled in the queue. */
  boolean hasRun() {
    return processors() > 0
        && exact("submit time") >= 0
        && (get("status") == CANCELLED ? exact("run time") > 0 : exact("run time") >= 0);
  }

  /** Returns whether the field has a value that changes nothing in a replay. */
  boolean ignores(String field, boolean hasMemory) {
    return exact(field) >= 0
        && switch (field) {
          case "requested memory" -> !hasMemory;
          case "requested processors" -> get(field) != processors();
          case "user" -> get("group") >= 0;
          case "status" -> !isPartial() && hasRun();
          default -> UNUSED.contains(field);
        };
  }
}
