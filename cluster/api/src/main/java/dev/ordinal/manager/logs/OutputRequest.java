package dev.ordinal.manager.logs;

import org.jspecify.annotations.Nullable;

/**
 * A manager asks an agent for the output of one container. The agent answers with entries. The
 * first and the last are marks: they have no bytes, and tell at which positions the answer begins
 * and ends.
 *
 * @param task its ID
 * @param follow whether to go on for as long as the container runs
 * @param hasRun whether the container is known to have run, so that a missing log is a loss
 */
public record OutputRequest(
    String task,
    String container,
    Range millis,
    Range positions,
    @Nullable Tail tail,
    boolean follow,
    boolean hasRun) {
  public OutputRequest following() {
    return new OutputRequest(task, container, millis, positions, tail, true, hasRun);
  }

  /** For a reader that was told already if the whole log is missing. */
  public OutputRequest withoutNoticeOfLoss() {
    return new OutputRequest(task, container, millis, positions, tail, follow, false);
  }

  /** Continues this request at a position that an answer has reached. */
  public OutputRequest from(long position) {
    Range rest = new Range(position, positions.until());
    return new OutputRequest(task, container, millis, rest, null, follow, hasRun);
  }

  /** From {@code from}, and before {@code until}. */
  public record Range(long from, long until) {
    public static final Range ALL = startingAt(0);

    public static Range startingAt(long from) {
      return new Range(from, Long.MAX_VALUE);
    }
  }

  /** Only the last lines of the ranges, up to both limits. */
  public record Tail(int lines, long bytes) {}
}
