package dev.ordinal.consensus.core;

/**
 * A leadership transfer in progress. The leader stops proposing, waits until {@code target} has its
 * whole log, and then tells it to campaign. After a timeout it resumes as leader.
 */
final class LeaderTransfer {
  private final Local local;
  private final Ballot ballot;
  private final int target;
  private final long startTick;
  private boolean told;

  LeaderTransfer(Local local, Ballot ballot, int target) {
    this.local = local;
    this.ballot = ballot;
    this.target = target;
    this.startTick = local.ticks().now();
    local.outbox().observe(new Observation.HandingOver(target));
  }

  int target() {
    return target;
  }

  /** Sends Transfer once the target's match index has reached the log's {@code length}. */
  void advance(long matched, long length) {
    if (!told && matched == length) {
      told = true;
      local.outbox().send(target, new Message.Transfer(ballot, length));
    }
  }

  boolean isTold() {
    return told;
  }

  boolean isOverdue() {
    return local.ticks().now() - startTick > local.timing().electionTicksMax();
  }
}
