package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * The parameters of a run with randomly arriving jobs, except its seed.
 *
 * @param jobs the number of jobs; the run ends when the last one arrives, and the first fifth is
 *     not measured
 */
public record Setup(Machines machines, Behaviour behaviour, List<Team> teams, int jobs) {
  public Setup {
    teams = List.copyOf(teams);
  }
}
