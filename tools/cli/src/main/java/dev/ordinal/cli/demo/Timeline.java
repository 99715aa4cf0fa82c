package dev.ordinal.cli.demo;

import dev.ordinal.client.Outcome;
import dev.ordinal.demo.run.SchedulerListener;
import java.util.function.LongSupplier;

/** Divides the time of the demo into set-up, election and placing. For any thread. */
final class Timeline implements SchedulerListener {
  private static final double NANOS_A_SECOND = 1e9;

  private final LongSupplier clock;
  private final long begunNanos;
  private long placingSinceNanos;
  private long lastCommitNanos;
  private long endNanos;
  private boolean isLeaderKilled;
  private long electionNanos;

  /**
   * Begins the set-up.
   *
   * @param clock as {@link System#nanoTime}
   */
  Timeline(LongSupplier clock) {
    this.clock = clock;
    this.begunNanos = clock.getAsLong();
  }

  /**
   * The parts of the time, in seconds.
   *
   * @param setUp starting the replicas, registering the nodes and loading the schedulers' copies
   * @param election the longest pause between two commits after the leader was killed; 0 if it was
   *     not
   * @param placing until every task was placed or given up, without the election
   */
  record Parts(double setUp, double election, double placing) {}

  synchronized void beginPlacing() {
    placingSinceNanos = clock.getAsLong();
    lastCommitNanos = placingSinceNanos;
  }

  synchronized void leaderKilled() {
    isLeaderKilled = true;
  }

  @Override
  public synchronized void onAnswered(Outcome outcome, long latencyNanos) {
    if (outcome.isCommitted()) {
      committed();
    }
  }

  /** Later pauses are no election. */
  @Override
  public synchronized void onPreempting() {
    isLeaderKilled = false;
  }

  synchronized void committed() {
    long now = clock.getAsLong();
    if (isLeaderKilled) {
      electionNanos = Math.max(electionNanos, now - lastCommitNanos);
    }
    lastCommitNanos = now;
  }

  synchronized void endPlacing() {
    endNanos = clock.getAsLong();
  }

  synchronized Parts parts() {
    return new Parts(
        (placingSinceNanos - begunNanos) / NANOS_A_SECOND,
        electionNanos / NANOS_A_SECOND,
        (endNanos - placingSinceNanos - electionNanos) / NANOS_A_SECOND);
  }
}
