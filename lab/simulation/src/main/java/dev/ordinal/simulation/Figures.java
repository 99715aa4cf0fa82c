package dev.ordinal.simulation;

/**
 * The figures of one run, or the sums of several.
 *
 * @param digest of all events; a repeated run has the same one, and sums do not depend on the order
 * @param events the events that replicas processed
 * @param decided slots
 * @param served the operations of clients completed before the faults ended
 * @param diskSteps the steps of all disks
 * @param ticks of virtual time
 */
record Figures(long digest, long events, long decided, long served, long diskSteps, long ticks) {
  static final Figures NONE = new Figures(0, 0, 0, 0, 0, 0);

  Figures plus(Figures other) {
    return new Figures(
        digest + other.digest,
        events + other.events,
        decided + other.decided,
        served + other.served,
        diskSteps + other.diskSteps,
        ticks + other.ticks);
  }
}
