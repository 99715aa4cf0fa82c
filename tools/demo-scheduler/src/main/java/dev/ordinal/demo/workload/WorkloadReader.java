package dev.ordinal.demo.workload;

import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Qos;
import dev.ordinal.demo.model.ResourceRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads a workload from two CSV files in the format of the openb trace, as {@link CsvTable} allows.
 * The order of the rows is kept.
 *
 * <p>Nodes: {@code sn, cpu_milli, memory_mib, gpu, model}. Tasks: {@code name, cpu_milli,
 * memory_mib, num_gpu, gpu_milli}, and if there is one {@code gpu_spec} with the models that will
 * do, as in {@code A|B}.
 */
public final class WorkloadReader {
  /** The most CPU or memory that the records of ECS hold. */
  static final long AMOUNT_MAX = Integer.MAX_VALUE;

  /** The longest list of GPU models that the records of ECS hold. */
  static final int MODELS_LENGTH_MAX = 512;

  public static final List<String> NODE_COLUMNS =
      List.of("sn", "cpu_milli", "memory_mib", "gpu", "model");
  private static final List<String> TASK_COLUMNS =
      List.of("name", "cpu_milli", "memory_mib", "num_gpu", "gpu_milli");

  private WorkloadReader() {}

  /**
   * Reads both files.
   *
   * @throws MalformedCsvException if a file is not as it should be; it names the place
   * @throws IOException if a file cannot be read
   */
  public static PlacementWorkload read(Path nodes, Path tasks) throws IOException {
    return new PlacementWorkload(readNodes(nodes), readTasks(tasks, (task, _) -> task));
  }

  /** The same with the class of each task, from the column {@code qos}. */
  public static PlacementWorkload readWithQos(Path nodes, Path tasks) throws IOException {
    return new PlacementWorkload(
        readNodes(nodes),
        readTasks(
            tasks,
            Stream.concat(TASK_COLUMNS.stream(), Stream.of("qos")).toList(),
            (task, row) -> new PendingTask(task.name(), task.request(), qos(row))));
  }

  static Qos qos(CsvRow row) throws MalformedCsvException {
    return Qos.named(row.text("qos"))
        .orElseThrow(() -> row.malformed("qos", "BE, Burstable, LS or Guaranteed"));
  }

  /** Reads only the nodes. */
  public static NodePool readNodes(Path file) throws IOException {
    List<Node> nodes = new ArrayList<>();
    RowNames names = new RowNames("sn");
    CsvTable.read(
        file,
        NODE_COLUMNS,
        row -> nodes.add(new Node(nodes.size(), names.next(row), nodeShape(row))));
    return new NodePool(nodes);
  }

  /** Adds what further columns say about a task. */
  public interface TaskColumns<T> {
    T read(PendingTask task, CsvRow row) throws MalformedCsvException;
  }

  /** Reads only the tasks. */
  public static <T> List<T> readTasks(Path file, TaskColumns<T> more) throws IOException {
    return readTasks(file, TASK_COLUMNS, more);
  }

  private static <T> List<T> readTasks(Path file, List<String> required, TaskColumns<T> more)
      throws IOException {
    RowNames names = new RowNames("name");
    // The same few requests come again and again; one object for each.
    Map<ResourceRequest, ResourceRequest> requests = new HashMap<>();
    return CsvTable.read(
        file,
        required,
        row -> {
          String name = names.next(row);
          ResourceRequest request = request(row);
          return more.read(
              new PendingTask(name, requests.computeIfAbsent(request, same -> same)), row);
        });
  }

  static NodeShape nodeShape(CsvRow row) throws MalformedCsvException {
    return new NodeShape(
        row.integer("cpu_milli", 0, AMOUNT_MAX),
        row.integer("memory_mib", 0, AMOUNT_MAX),
        row.integerOrZero("gpu", DeviceSet.DEVICES_MAX),
        row.text("model"));
  }

  static ResourceRequest request(CsvRow row) throws MalformedCsvException {
    int gpus = row.integerOrZero("num_gpu", DeviceSet.DEVICES_MAX);
    int gpuMilli = row.integerOrZero("gpu_milli", DeviceSet.DEVICE_MILLI);
    if (gpus == 0) {
      gpuMilli = 0;
    } else if (gpus > 1 && gpuMilli != DeviceSet.DEVICE_MILLI) {
      throw row.malformed("gpu_milli", "1000 with num_gpu " + gpus + ": only one device is shared");
    } else if (gpuMilli == 0) {
      throw row.malformed("gpu_milli", "an integer from 1 to 1000 with num_gpu 1");
    }
    return new ResourceRequest(
        row.integer("cpu_milli", 0, AMOUNT_MAX),
        row.integer("memory_mib", 0, AMOUNT_MAX),
        gpus,
        gpuMilli,
        models(row));
  }

  private static List<String> models(CsvRow row) throws MalformedCsvException {
    String spec = row.text("gpu_spec");
    if (spec.isEmpty()) {
      return List.of();
    }
    List<String> models = Stream.of(spec.split("\\|", -1)).map(String::strip).toList();
    if (models.stream().anyMatch(String::isBlank)) {
      throw row.malformed("gpu_spec", "empty, or models joined with | as in V100M16|V100M32");
    }
    if (spec.length() > MODELS_LENGTH_MAX) {
      throw row.malformed("gpu_spec", "at most %d characters".formatted(MODELS_LENGTH_MAX));
    }
    return models;
  }
}
