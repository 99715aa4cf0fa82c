package dev.ordinal.experiment.cell;

/**
 * The decision time: seconds for the job plus seconds for each task, as in the Omega paper (EuroSys
 * 2013, section 4).
 */
public record DecisionTime(double jobSeconds, double taskSeconds) {
  /** The defaults of the paper. */
  public static final DecisionTime OMEGA = new DecisionTime(0.1, 0.005);

  private static final double MICROS = 1e6;

  long micros(int tasks) {
    return Math.round((jobSeconds + taskSeconds * tasks) * MICROS);
  }
}
