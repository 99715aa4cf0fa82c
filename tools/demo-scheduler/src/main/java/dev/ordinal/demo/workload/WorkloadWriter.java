package dev.ordinal.demo.workload;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes nodes, tasks and placements as CSV files that others can check. */
public final class WorkloadWriter {
  private WorkloadWriter() {}

  /** Writes both files as {@link WorkloadReader} reads them. */
  public static void write(PlacementWorkload workload, Path nodes, Path tasks) throws IOException {
    try (CsvWriter csv = open(nodes)) {
      csv.writeRecord("sn", "cpu_milli", "memory_mib", "gpu", "model");
      for (Node node : workload.cluster().nodes()) {
        NodeShape shape = node.shape();
        csv.writeRecord(
            SpreadsheetText.written(node.name()),
            Long.toString(shape.cpuMilli()),
            Long.toString(shape.memoryMib()),
            Integer.toString(shape.gpus()),
            SpreadsheetText.written(shape.model()));
      }
    }
    try (CsvWriter csv = open(tasks)) {
      csv.writeRecord("name", "cpu_milli", "memory_mib", "num_gpu", "gpu_milli", "gpu_spec");
      for (PendingTask task : workload.tasks()) {
        ResourceRequest request = task.request();
        csv.writeRecord(
            SpreadsheetText.written(task.name()),
            Long.toString(request.cpuMilli()),
            Long.toString(request.memoryMib()),
            Integer.toString(request.gpus()),
            Integer.toString(request.gpuMilli()),
            SpreadsheetText.written(String.join("|", request.models())));
      }
    }
  }

  /** Writes {@code pod,node,gpus}, the devices joined with {@code ;}. */
  public static void writePlacements(List<Placement> placements, Path file) throws IOException {
    try (CsvWriter csv = open(file)) {
      csv.writeRecord("pod", "node", "gpus");
      for (Placement placement : placements) {
        csv.writeRecord(
            SpreadsheetText.written(placement.task().name()),
            SpreadsheetText.written(placement.node().name()),
            placement.devices().toString());
      }
    }
  }

  private static CsvWriter open(Path file) throws IOException {
    return CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file);
  }
}
