package dev.ordinal.experiment;

import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.io.IOException;
import java.util.List;

/** Counts how many tasks of the openb trace fit, and compares that with an independent program. */
final class PackingCounts {
  /** The policies without randomness. */
  private static final List<String> POLICIES = List.of("first-fit", "best-fit");

  private static final String TEXT =
      "All tasks of the openb trace arrive in the order of the file and none ends. The reference is"
          + " an independent program with the same rules, so every count must be equal.";

  private PackingCounts() {}

  static Chapter measure(Openb openb) throws IOException {
    ReportTable table = new ReportTable();
    int rows = 0;
    int equal = 0;
    for (CsvRow expected : openb.packed()) {
      if (POLICIES.contains(expected.text("policy"))) {
        PackedCluster.Used used = pack(openb, expected);
        boolean same = used.equals(reference(expected));
        rows++;
        equal += same ? 1 : 0;
        table
            .row()
            .cell("nodes", expected.text("nodes"))
            .cell("tasks", expected.text("pods"))
            .cell("policy", expected.text("policy"))
            .cell("placed", used.tasks())
            .cell("cpu_milli", used.cpuMilli())
            .cell("memory_mib", used.memoryMib())
            .cell("gpu_milli", used.gpuMilli())
            .cell("reference_placed", expected.text("placed"))
            .cell("reference_gpu_milli", expected.text("gpu_milli_used"))
            .cell("equal", same ? "yes" : "no");
      }
    }
    String finding = "%d of %d rows equal the reference in every count".formatted(equal, rows);
    return new Chapter(
        "packing-counts",
        "Packing: the same counts as an independent program",
        TEXT,
        List.of(finding),
        List.of(),
        table);
  }

  private static PackedCluster.Used pack(Openb openb, CsvRow expected) throws IOException {
    PlacementWorkload trace = openb.read(expected.text("nodes"), expected.text("pods"));
    PlacementPolicy policy = PlacementPolicy.named(expected.text("policy"));
    PackedCluster cluster = new PackedCluster(trace.cluster(), policy, 0);
    for (PendingTask task : trace.tasks()) {
      cluster.arrive(task);
    }
    return cluster.used();
  }

  private static PackedCluster.Used reference(CsvRow row) {
    return new PackedCluster.Used(
        Integer.parseInt(row.text("placed")),
        Long.parseLong(row.text("cpu_milli_used")),
        Long.parseLong(row.text("memory_mib_used")),
        Long.parseLong(row.text("gpu_milli_used")));
  }
}
