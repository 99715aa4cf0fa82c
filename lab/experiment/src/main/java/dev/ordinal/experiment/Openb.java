package dev.ordinal.experiment;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadReader;
import dev.ordinal.experiment.cell.Arrival;
import dev.ordinal.experiment.cell.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The openb trace, and the results of others with it: Weng, Yang et al., "Beware of Fragmentation",
 * USENIX ATC 2023.
 */
record Openb(Path folder) {
  /** All nodes, as in the paper. */
  static final String GPU_NODES = "openb_node_list_gpu_node.csv";

  /** Every fourth node, so that the cluster is too small. */
  static final String FEW_NODES = "openb_node_list_every4th.csv";

  /** The tasks, in the order of the trace. */
  static final String TASKS = "openb_pod_list_default.csv";

  private static final String REFERENCE = "reference_results.csv";
  private static final String PUBLISHED = "fgd_analysis_allo_discrete.csv";

  /** In the 109 days before this second of the trace there are only 17 tasks. */
  private static final long BEGIN_SECOND = 9_437_497;

  PlacementWorkload read(String nodes, String tasks) throws IOException {
    return WorkloadReader.read(folder.resolve(nodes), folder.resolve(tasks));
  }

  /**
   * The tasks with their times. Best-effort tasks are batch jobs, all others are services.
   *
   * @param denser the divisor of arrival times; the tasks' run times do not change
   */
  Recording recording(String nodes, String tasks, int denser) throws IOException {
    PlacementWorkload trace = read(nodes, tasks);
    List<CsvRow> rows = rows(tasks, "creation_time", "deletion_time", "qos");
    List<Arrival> arrivals = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      CsvRow row = rows.get(i);
      long came = row.integer("creation_time", 0, Long.MAX_VALUE);
      long went = row.integer("deletion_time", 0, Long.MAX_VALUE);
      if (came >= BEGIN_SECOND) {
        arrivals.add(
            new Arrival(
                trace.tasks().get(i),
                row.text("qos").equals("BE") ? Architecture.BATCH : Architecture.SERVICE,
                came / denser - BEGIN_SECOND / denser,
                went - came));
      }
    }
    return new Recording(trace.cluster(), arrivals);
  }

  /** The files without which nothing can be said about the trace. */
  List<String> missing() {
    return Stream.of(GPU_NODES, FEW_NODES, TASKS, REFERENCE, PUBLISHED)
        .filter(file -> !Files.isRegularFile(folder.resolve(file)))
        .toList();
  }

  /** The placements of an independent program when all tasks arrive in the order of the file. */
  List<CsvRow> packed() throws IOException {
    return rows(REFERENCE, "command", "order").stream()
        .filter(row -> row.text("command").equals("place"))
        .filter(row -> row.text("order").equals("file"))
        .toList();
  }

  /** The waits in the same program when tasks come and go, and decisions take no time. */
  List<CsvRow> replayed() throws IOException {
    return rows(REFERENCE, "command", "order").stream()
        .filter(row -> row.text("command").equals("replay"))
        .toList();
  }

  /**
   * The results that the paper's authors published for this file: a row for each policy and seed.
   */
  List<CsvRow> published(String tasks) throws IOException {
    return rows(PUBLISHED, "workload", "sc_policy").stream()
        .filter(row -> tasks.equals(row.text("workload") + ".csv"))
        .toList();
  }

  private List<CsvRow> rows(String file, String... required) throws IOException {
    return CsvTable.read(folder.resolve(file), List.of(required), row -> row);
  }
}
