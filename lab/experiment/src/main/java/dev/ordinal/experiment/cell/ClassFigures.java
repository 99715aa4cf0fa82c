package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * The results for one class of jobs, after the warm-up.
 *
 * @param conflictFraction transactions with a refusal, divided by those accepted whole, as in the
 *     Omega paper; infinite if there were none
 * @param placedShare tasks placed, divided by tasks that arrived in the same time
 * @param busyness the share of time that a scheduler thinks about these jobs, 0 to 1
 * @param wastedShare the part of that for tasks that were refused or fitted nowhere
 * @param waited from a job's arrival until a scheduler starts on it
 * @param placedAfter from the arrival until all tasks are placed
 * @param abandoned jobs that were given up after {@link VirtualScheduler#ATTEMPTS_MAX} attempts
 * @param came the number of tasks of each arrived job
 * @param efforts one for each placed job
 */
public record ClassFigures(
    String name,
    double conflictFraction,
    double placedShare,
    double busyness,
    double wastedShare,
    Seconds waited,
    Seconds placedAfter,
    long abandoned,
    List<Integer> came,
    List<Effort> efforts) {
  public ClassFigures {
    came = List.copyOf(came);
    efforts = List.copyOf(efforts);
  }
}
