package dev.ordinal.testkit.reference.model;

import java.util.Locale;

/** The custom schedulers that want all their jobs to run. */
public enum JobOrder {
  /** It arranges its jobs by their remaining time, as the README does. */
  SHORTEST,
  /** It does the same, and also starts each job that is left out. */
  INSISTENT,
  /** It fills the free capacity with its oldest jobs. */
  FILLING;

  public String scheduler() {
    return name().toLowerCase(Locale.ROOT);
  }
}
