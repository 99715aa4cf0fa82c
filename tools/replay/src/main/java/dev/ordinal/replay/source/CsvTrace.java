package dev.ordinal.replay.source;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.demo.workload.WorkloadReader;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads the demo's two CSV files, with the columns for times, class and priority. */
public final class CsvTrace {
  private static final String CREATION = "creation_time";
  private static final String DELETION = "deletion_time";
  private static final String PRIORITY = "priority";
  private static final String NO_CLASS = "default";

  /** Seconds since 1970 fit, and milliseconds since then are refused. */
  private static final long SECONDS_MAX = 4_000_000_000L;

  private static final long SECOND = 1_000;

  private final Set<String> notes = new LinkedHashSet<>();

  /** The first spelling of each class. */
  private final Map<String, String> classes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private CsvTrace() {}

  /** Throws an {@link IOException} that names the place if a file is malformed. */
  public static Trace read(Path nodes, Path pods) throws IOException {
    CsvTrace reader = new CsvTrace();
    List<Node> pool = WorkloadReader.readNodes(nodes).nodes();
    List<TraceTask> tasks = reader.fitting(WorkloadReader.readTasks(pods, reader::task), pool);
    if (tasks.isEmpty()) {
      throw new IllegalArgumentException(
          "no task of %s fits on a node of %s; check the units of both".formatted(pods, nodes));
    }
    return new Trace(
        "%s on %s".formatted(pods.getFileName(), nodes.getFileName()),
        pool.stream().map(CsvTrace::instance).toList(),
        tasks,
        Trace.NEVER,
        List.copyOf(reader.notes));
  }

  private static TraceInstance instance(Node node) {
    NodeShape shape = node.shape();

    return new TraceInstance(
        node.name(),
        new Resources(shape.cpuMilli(), shape.memoryMib(), shape.gpuMilli()),
        EcsRecords.attributes(shape));
  }

  private TraceTask task(PendingTask task, CsvRow row) throws MalformedCsvException {
    if (!row.has(CREATION)) {
      notes.add("The tasks have no column creation_time, so all arrive at once.");
    }
    if (!row.has(DELETION)) {
      notes.add("The tasks have no column deletion_time, so none ends.");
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
        null);
  }

  private static int priorityOf(String qos) {
    return switch (qos.toLowerCase(Locale.ROOT)) {
      case "ls", "guaranteed" -> 2;
      case "burstable" -> 1;
      default -> 0;
    };
  }

  /** The other tasks would wait for ever under any scheduler, and hide all differences. */
  private List<TraceTask> fitting(List<TraceTask> tasks, List<Node> nodes) {
    List<NodeShape> shapes = nodes.stream().map(Node::shape).distinct().toList();
    List<TraceTask> fitting = new ArrayList<>();
    List<TraceTask> others = new ArrayList<>();
    for (TraceTask task : tasks) {
      (shapes.stream().anyMatch(shape -> fits(task.demand(), shape)) ? fitting : others).add(task);
    }
    if (!others.isEmpty()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "Tasks that fit on no empty node are left out: %,d, the first being %s.",
              others.size(),
              others.getFirst().name()));
    }
    return fitting;
  }

  private static boolean fits(Demand demand, NodeShape shape) {
    List<String> models = demand.gpu().models();
    return demand.cpu() <= shape.cpuMilli()
        && demand.memory() <= shape.memoryMib()
        && demand.gpu().count() <= shape.gpus()
        && (models.isEmpty() || models.contains(shape.model()));
  }
}
