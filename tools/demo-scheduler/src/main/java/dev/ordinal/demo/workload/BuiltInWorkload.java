package dev.ordinal.demo.workload;

import com.google.common.io.Resources;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Qos;
import dev.ordinal.demo.model.ResourceRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A workload with the shapes and counts of the openb trace: 1,523 nodes of 27 shapes and 8,152
 * tasks with 151 different requests. The tables are data beside this class; they name their source
 * and licence. The trace's order is not kept: nodes and tasks come in an order that is shuffled
 * once and for all, the same on every machine.
 */
public final class BuiltInWorkload {
  private static final String NODE_SHAPES = "openb-node-shapes.csv";
  private static final String REQUESTS = "openb-requests.csv";
  private static final int COUNT_MAX = 1_000_000;

  /** Another seed is another workload. */
  private static final long SEED = 2023;

  private BuiltInWorkload() {}

  private record Request(ResourceRequest size, Qos qos) {}

  /** Nodes n0000, n0001, …, tasks t0000, t0001, …. */
  public static PlacementWorkload load() {
    return load(false);
  }

  /** The same with the class of each task. */
  public static PlacementWorkload loadWithQos() {
    return load(true);
  }

  private static PlacementWorkload load(boolean withQos) {
    SplittableRandom random = new SplittableRandom(SEED);
    List<NodeShape> shapes = repeated(NODE_SHAPES, WorkloadReader::nodeShape);
    List<Request> requests =
        repeated(
            REQUESTS, row -> new Request(WorkloadReader.request(row), WorkloadReader.qos(row)));
    // The specifications of both the generator and the shuffle fix their algorithms.
    Collections.shuffle(shapes, random);
    Collections.shuffle(requests, random);
    List<PendingTask> tasks = new ArrayList<>(requests.size());
    for (Request request : requests) {
      tasks.add(
          new PendingTask(
              "t%04d".formatted(tasks.size()), request.size(), withQos ? request.qos() : null));
    }
    return new PlacementWorkload(NodePool.of("n%04d", shapes), tasks);
  }

  /** Each row as many times as its column {@code count} says. */
  private static <T> List<T> repeated(String resource, CsvTable.RowReader<T> rowReader) {
    List<T> all = new ArrayList<>();
    try {
      byte[] bytes = Resources.toByteArray(Resources.getResource(BuiltInWorkload.class, resource));
      for (CsvRow row : CsvTable.read(resource, bytes, List.of("count"), each -> each)) {
        all.addAll(
            Collections.nCopies((int) row.integer("count", 1, COUNT_MAX), rowReader.read(row)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the program's own tables cannot be read", e);
    }
    return all;
  }
}
