package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * Schedulers that share the same kinds of jobs. Each job goes to a random one of them and stays
 * there.
 */
public record Team(int schedulers, List<JobClass> classes) {
  public Team {
    classes = List.copyOf(classes);
  }
}
