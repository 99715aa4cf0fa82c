package dev.ordinal.manager.audit;

/**
 * A broken rule.
 *
 * @param order the ID of the transaction that broke it
 */
public record RuleViolation(long order, Kind kind, String detail) {
  /** The rules. */
  public enum Kind {
    /** What an instance's tasks use and what is free do not add up to what it has. */
    ROOM,
    /** A port is not assigned to exactly the one task that needs it. */
    PORT,
    /** A task is on an instance that does not exist, or was started on one that takes no tasks. */
    PLACE,
    /** A task moved, returned to an earlier status, or was deleted before it had stopped. */
    LIFE,
    /** A counter of a cluster is wrong. */
    COUNT,
    /**
     * A task was started although its service has as many as its deployment configuration allows.
     */
    LIMIT,
    /** Two tasks hold a seat that only one may have ({@link Promises#seat}). */
    TWICE,
    /** Only some tasks of a gang were started. */
    PARTED,
    /** A GPU is overbooked, its row is wrong, or a task got other GPUs than it needs. */
    GPU,
    /** W1: a task took capacity that is reserved for a higher rank. */
    RESERVED,
    /** W2: a successor was started beside its victim. */
    SUCCESSOR,
    /** W3: a launch took its share above a ceiling. */
    CEILING,
    /** W4: preemption goes on although the demand is constant. */
    STABLE,
    /** W5: a share lacks a part of its guarantee that would fit. */
    GUARANTEE,
    /** W6: a gang that fits the cluster has not started in time. */
    STARVED
  }

  @Override
  public String toString() {
    return "%s at order ID %d: %s".formatted(kind, order, detail);
  }
}
