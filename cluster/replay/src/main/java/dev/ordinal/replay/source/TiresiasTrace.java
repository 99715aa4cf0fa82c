package dev.ordinal.replay.source;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.Gpu;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads training jobs in the columns of Tiresias's simulator. They need only GPUs. */
public final class TiresiasTrace {
  private static final List<String> COLUMNS =
      List.of("job_id", "num_gpu", "submit_time", "duration");

  private TiresiasTrace() {}

  /** Reads the jobs of {@code file}. {@code nodes} has the instances, as for {@link CsvTrace}. */
  public static Trace read(Path file, Path nodes) throws IOException {
    TraceBuilder trace = CsvTrace.onNodes(nodes);
    List<CsvRow> rows = CsvTable.read(file, COLUMNS, row -> row);
    Map<CsvRow, TraceTask> jobs = new LinkedHashMap<>();
    Set<String> names = new HashSet<>();
    for (CsvRow row : rows) {
      String name = "job-" + row.text("job_id").replace('/', '_');
      if (!names.add(name)) {
        throw row.malformed("job_id", "different in each row");
      }
      Resources total = new Resources(0, 0, row.integer("num_gpu", 1, Trace.TASKS_MAX) * Gpu.WHOLE);
      TraceBuilder.Gang gang = trace.divide(name, total, List.of(), 0);
      jobs.put(
          row,
          new TraceTask(
              name,
              CsvTrace.NO_CLASS,
              0,
              gang.demand(),
              row.integer("submit_time", 0, CsvTrace.SECONDS_MAX) * CsvTrace.SECOND,
              row.integer("duration", 0, CsvTrace.SECONDS_MAX) * CsvTrace.SECOND,
              null,
              new Terms(gang.count(), null, null, null)));
    }
    trace.addRows(jobs, Set.copyOf(COLUMNS));
    return trace.build(String.valueOf(file.getFileName()), String.valueOf(nodes.getFileName()));
  }
}
