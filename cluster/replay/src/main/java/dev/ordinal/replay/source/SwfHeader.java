package dev.ordinal.replay.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The header fields of the Standard Workload Format that describe the machine and its rules. */
final class SwfHeader {
  private static final String PROCESSORS = "MaxProcs";
  private static final String NODES = "MaxNodes";
  private static final List<String> UNUSED = List.of("MaxRuntime", "MaxMemory", "MaxPartitions");
  private static final Pattern FIELD =
      Pattern.compile(
          "(?i);\\s*(Max(?:Procs|Nodes|Records|Runtime|Memory|Partitions)|AllowOveruse|Preemption)"
              + "\\s*:\\s*(\\w+).*");

  private final Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** Takes a comment, which may be a field. */
  void read(String comment) {
    Matcher field = FIELD.matcher(comment);
    if (field.matches()) {
      fields.put(field.group(1), field.group(2).toLowerCase(Locale.ROOT));
    }
  }

  private Optional<Long> number(String field) {
    return Optional.ofNullable(fields.get(field))
        .filter(text -> text.matches("0*[1-9]\\d{0,17}"))
        .map(Long::parseLong);
  }

  /** Returns whether a job may run longer than it has requested. */
  boolean allowsOveruse() {
    return fields.getOrDefault("AllowOveruse", "").matches("true|yes|1");
  }

  /** Unless the header states them, the nodes and the largest job show their least number. */
  long processors(long ofLargestJob) {
    return Math.min(
        SwfJob.PROCESSORS_MAX,
        number(PROCESSORS).orElse(Math.max(ofLargestJob, number(NODES).orElse(0L))));
  }

  /** Notes where a pool of this many processors differs from the header. */
  void notePool(long processors, TraceBuilder trace) {
    Optional<Long> stated = number(PROCESSORS);
    if (stated.isEmpty()) {
      trace.note(
          "The header has no MaxProcs, so the pool's size follows from %s."
              .formatted(number(NODES).orElse(0L) == processors ? NODES : "the largest job"));
    } else if (stated.get() > processors) {
      trace.note("The pool is smaller than MaxProcs, which is too large for one instance.");
    }
  }

  /** Notes the fields that change nothing, and a file that is not as long as it says. */
  void note(int records, boolean hasNodes, TraceBuilder trace) {
    List<String> unused = new ArrayList<>(UNUSED);
    if (hasNodes) {
      unused.add(PROCESSORS);
    }
    if (hasNodes || number(PROCESSORS).isPresent()) {
      unused.add(NODES);
    }
    unused.retainAll(fields.keySet());
    if (!unused.isEmpty()) {
      trace.note(
          "A replay does not use these header fields: %s.".formatted(String.join(", ", unused)));
    }
    if (fields.getOrDefault("Preemption", "").equals("ts")) {
      trace.note("The machine used time slicing, but in a replay no jobs share a processor.");
    }
    number("MaxRecords")
        .filter(stated -> stated != records)
        .ifPresent(stated ->
            trace.note(
                String.format(
                    Locale.ROOT,
                    "The header states %,d records, but the file has %,d.",
                    stated,
                    records)));
  }
}
