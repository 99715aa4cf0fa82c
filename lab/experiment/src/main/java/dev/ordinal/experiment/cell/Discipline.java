package dev.ordinal.experiment.cell;

/** The order in which a scheduler takes waiting jobs. */
public enum Discipline {
  /**
   * First come, first served. After an attempt, the rest of a job goes to the end. Thinking takes
   * time even if nothing fits, as in the Omega paper.
   */
  ROUND_ROBIN,
  /** Strictly in order of arrival. If the first job does not fit, all others wait. */
  STRICT,
  /** The first job that fits. Skipping the others takes no time. */
  BACKFILL
}
