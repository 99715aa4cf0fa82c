package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import java.util.Collections;

/**
 * A number of equal nodes.
 *
 * @param taken the share of cores used by tasks that never end, 0 to 1
 */
public record Machines(int count, int cores, double taken) {
  static final int CORE_MILLI = 1_000;

  public int allCores() {
    return count * cores;
  }

  NodePool cluster() {
    NodeShape shape = new NodeShape((long) cores * CORE_MILLI, 0, 0, "");
    return NodePool.of("n%d", Collections.nCopies(count, shape));
  }
}
