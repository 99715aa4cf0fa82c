package dev.ordinal.replay.source;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.demo.workload.WorkloadReader;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the demo's two CSV files, with the columns for times, class, priority and terms. */
public final class CsvTrace {
  private static final String CREATION = "creation_time";
  private static final String DELETION = "deletion_time";
  private static final String SCHEDULED = "scheduled_time";
  private static final String PRIORITY = "priority";
  private static final String COUNT = "count";
  private static final String LIMIT = "time_limit";
  private static final String PRECEDENCE = "precedence";
  private static final Set<String> USED =
      Set.of(
          "name",
          "cpu_milli",
          "memory_mib",
          "num_gpu",
          "gpu_milli",
          "gpu_spec",
          "qos",
          "share",
          CREATION,
          DELETION,
          PRIORITY,
          COUNT,
          LIMIT,
          PRECEDENCE);

  static final String NO_CLASS = "default";

  /** The CPU units of a core, in the files of a trace. */
  static final long CORE = 1_000;

  /** Seconds since 1970 fit, and milliseconds since then are refused. */
  static final long SECONDS_MAX = 4_000_000_000L;

  static final long SECOND = 1_000;

  private final TraceBuilder trace;

  /** The first spelling of each class. */
  private final Map<String, String> classes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private CsvTrace(TraceBuilder trace) {
    this.trace = trace;
  }

  /** Throws an {@link IOException} that names the place if a file is malformed. */
  public static Trace read(Path nodes, Path pods) throws IOException {
    CsvTrace reader = new CsvTrace(onNodes(nodes));
    Map<CsvRow, TraceTask> tasks = new LinkedHashMap<>();
    WorkloadReader.readTasks(pods, (task, row) -> Map.entry(row, reader.task(task, row)))
        .forEach(each -> tasks.put(each.getKey(), each.getValue()));
    reader.trace.addRows(tasks, USED);
    return reader.trace.build(
        String.valueOf(pods.getFileName()), String.valueOf(nodes.getFileName()));
  }

  /** Begins a trace with the instances of a file. */
  static TraceBuilder onNodes(Path file) throws IOException {
    List<Node> nodes = WorkloadReader.readNodes(file).nodes();
    List<CsvRow> rows = CsvTable.read(file, WorkloadReader.NODE_COLUMNS, row -> row);
    FurtherColumns further = FurtherColumns.ofNodes(rows, Set.copyOf(WorkloadReader.NODE_COLUMNS));
    List<TraceInstance> instances = new ArrayList<>();
    for (Node node : nodes) {
      instances.add(instance(node, further.of(rows.get(instances.size()))));
    }
    TraceBuilder trace = new TraceBuilder(instances);
    further.note("attributes", trace);
    return trace;
  }

  private static TraceInstance instance(Node node, List<Tag> further) {
    NodeShape shape = node.shape();

    return new TraceInstance(
        node.name(),
        new Resources(shape.cpuMilli(), shape.memoryMib(), shape.gpuMilli()),
        Stream.concat(
                EcsRecords.attributes(shape).stream(),
                further.stream().map(each -> Attribute.of(each.key(), each.value())))
            .toList());
  }

  private TraceTask task(PendingTask task, CsvRow row) throws MalformedCsvException {
    if (!row.has(CREATION)) {
      trace.note("The tasks have no column creation_time, so all arrive at once.");
    }
    if (!row.has(DELETION)) {
      trace.note("The tasks have no column deletion_time, so none ends.");
    }
    long created = row.has(CREATION) ? row.integer(CREATION, 0, SECONDS_MAX) : 0;
    long duration =
        row.text(DELETION).isEmpty()
            ? Trace.NEVER
            : (row.integer(DELETION, created, SECONDS_MAX) - created) * SECOND;
    String qos =
        classes.computeIfAbsent(
            Normalizer.normalize(row.text("qos"), Normalizer.Form.NFKC), first -> first);
    int priority =
        row.text(PRIORITY).isEmpty()
            ? priorityOf(qos)
            : (int) row.integer(PRIORITY, Integer.MIN_VALUE, Integer.MAX_VALUE);
    ResourceRequest request = task.request();
    countDepartures(task, row);
    Demand demand =
        new Demand(
            request.cpuMilli(),
            request.memoryMib(),
            new GpuNeed(request.gpus(), request.gpuMilli(), request.models()));
    return new TraceTask(
        task.name(),
        qos.isEmpty() ? NO_CLASS : qos,
        priority,
        demand,
        created * SECOND,
        duration,
        null,
        terms(row));
  }

  private void countDepartures(PendingTask task, CsvRow row) {
    if (task.request().gpus() == 0
        && !(row.text("gpu_milli").matches("[0.,]*") && task.request().models().isEmpty())) {
      trace.count(
          "Tasks that get no GPU despite gpu_milli or gpu_spec, because num_gpu is 0", task.name());
    }
    String scheduled = row.has(SCHEDULED) ? row.text(SCHEDULED) : row.text(CREATION);
    if (row.has(SCHEDULED) && scheduled.isEmpty()) {
      trace.count(
          "Tasks that never got a scheduled_time, but run for as long as they existed",
          task.name());
    } else if (!scheduled.equals(row.text(CREATION))) {
      trace.count("Tasks whose duration includes their wait until scheduled_time", task.name());
    }
  }

  private Terms terms(CsvRow row) throws MalformedCsvException {
    return new Terms(
        row.text(COUNT).isEmpty() ? 1 : (int) row.integer(COUNT, 1, Trace.TASKS_MAX),
        trace.share(row.text("share")),
        precedence(row),
        row.text(LIMIT).isEmpty()
            ? null
            : Long.valueOf(row.integer(LIMIT, 1, Terms.LIMIT_SECONDS_MAX)));
  }

  private static @Nullable Integer precedence(CsvRow row) throws MalformedCsvException {
    try {
      return row.text(PRECEDENCE).isEmpty()
          ? null
          : Precedence.parse(row.text(PRECEDENCE).toLowerCase(Locale.ROOT));
    } catch (IllegalArgumentException wrong) {
      throw row.malformed(PRECEDENCE, "0 to 1000, or job, task, service or daemon");
    }
  }

  private static int priorityOf(String qos) {
    return switch (qos.toLowerCase(Locale.ROOT)) {
      case "ls", "guaranteed" -> 2;
      case "burstable" -> 1;
      default -> 0;
    };
  }
}
