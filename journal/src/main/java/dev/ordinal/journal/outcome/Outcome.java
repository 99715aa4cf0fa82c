package dev.ordinal.journal.outcome;

import java.util.List;

/** The result of a command. It is final, and equal on all replicas. */
public sealed interface Outcome {
  /** The transaction took effect at {@code order}. */
  record Committed(long order, List<GroupOutcome> groups) implements Outcome {
    public Committed {
      groups = List.copyOf(groups);
    }

    /** Whether it took the first alternative of its only group, and allocated nothing. */
    public boolean isFirstChoice() {
      return groups.size() == 1
          && groups.getFirst() instanceof GroupOutcome.Accepted(int alternative, var placements)
          && alternative == 0
          && placements.isEmpty();
    }
  }

  /**
   * A conditional transaction took {@code path}, and performed the writes on it.
   *
   * @param order its own order ID if it {@code changed} a key; otherwise the last one, which it saw
   * @param path for each branch that was reached, depth first, whether its conditions held
   */
  record Evaluated(long order, boolean changed, List<Boolean> path) implements Outcome {
    public Evaluated {
      path = List.copyOf(path);
    }
  }

  /**
   * Fewer groups were accepted than the policy asks for: nothing took effect, no order ID. A
   * conditional transaction counts as one group.
   */
  record Refused(List<GroupOutcome> groups, long currentOrder) implements Outcome {
    public Refused {
      groups = List.copyOf(groups);
    }
  }

  /**
   * The transaction read before {@code horizon}, so its conflicts can no longer be checked. This is
   * final, because the horizon only rises.
   */
  record TooOld(long horizon, long currentOrder) implements Outcome {}

  /** Something was read beyond the last order ID, or in another history. */
  record OutOfRange(long currentOrder, long history) implements Outcome {}

  record SessionUnknown(long session) implements Outcome {}

  /**
   * The transaction is not executed and its outcome is gone: the client acknowledged it, or later
   * outcomes evicted it.
   */
  record SequenceForgotten(long sequence, long acknowledgedThrough) implements Outcome {}

  /** The access rules changed after the command was authorized. It must be authorized again. */
  record RulesChanged(long currentOrder) implements Outcome {}

  /**
   * The command can cost much more than its size, and its slot has cost too much already. It was
   * not validated, no session records it, and it can be sent again.
   */
  record SlotFull() implements Outcome {}

  record Malformed(String reason) implements Outcome {}

  record SessionOpened(long session) implements Outcome {}

  record SessionClosed() implements Outcome {}

  record LeaseGranted(long lease, long ttlMillis) implements Outcome {}

  /** The grant was only for a new lease, and this one exists. It was not changed. */
  record LeaseExists(long lease) implements Outcome {}

  /** No lease was made: the {@code leasesMax} leases that exist fill the store's bounds. */
  record LeasesFull(int leasesMax) implements Outcome {}

  /** The lease has ended, or never existed. */
  record LeaseUnknown(long lease) implements Outcome {}

  /** The lease has ended; its keys were deleted at {@code order}, 0 if it had none. */
  record LeaseRevoked(long lease, long order) implements Outcome {}

  /** The result of a keep-alive. It lists the leases and sessions that no longer exist. */
  record KeptAlive(List<Long> endedLeases, List<Long> endedSessions) implements Outcome {
    public KeptAlive {
      endedLeases = List.copyOf(endedLeases);
      endedSessions = List.copyOf(endedSessions);
    }
  }

  /**
   * The clock stands at {@code clockMillis}; the next tick has to be measured from {@code mark}.
   */
  record ClockMarked(long mark, long clockMillis) implements Outcome {}

  /** The tick was ignored, because it was not measured from the slot {@code mark}. */
  record TickOutdated(long mark) implements Outcome {}

  /** Retention was changed as far as the holds allow. {@code floor} is the new floor. */
  record Retains(long floor) implements Outcome {}

  /** The hold was not placed, nothing changed. */
  record HoldRefused(Reason reason, long floor, long currentOrder) implements Outcome {
    /** Why. */
    public enum Reason {
      /** The order ID is below the floor, so its history may be gone. */
      BELOW_FLOOR,
      /** There is no such order ID so far. */
      BEYOND_HEAD,
      /** The limit on holds is reached. */
      TOO_MANY
    }
  }
}
