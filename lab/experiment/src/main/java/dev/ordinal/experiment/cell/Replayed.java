package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * The results of a replay.
 *
 * @param kinds the results for each kind of jobs, in the order of the schedulers
 * @param gpuShare the mean share of allocated GPUs while tasks arrived, 0 to 1
 * @param placedSeconds from the first arrival until the last task was placed
 */
public record Replayed(List<ClassFigures> kinds, double gpuShare, double placedSeconds) {
  public Replayed {
    kinds = List.copyOf(kinds);
  }

  /** The results for one kind of jobs. */
  public ClassFigures kind(String name) {
    return kinds.stream().filter(kind -> kind.name().equals(name)).findFirst().orElseThrow();
  }
}
