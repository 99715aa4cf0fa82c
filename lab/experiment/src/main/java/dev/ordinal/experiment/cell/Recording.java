package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.NodePool;
import java.util.List;

/**
 * A trace: a cluster and its tasks.
 *
 * @param arrivals in order
 */
public record Recording(NodePool cluster, List<Arrival> arrivals) {
  public Recording {
    arrivals = List.copyOf(arrivals);
  }
}
