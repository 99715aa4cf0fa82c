package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;

/** The answer of consensus to a request that it refused, or that needs no log entry. */
public sealed interface RequestAnswer {
  /** Nothing was logged: this replica is not the leader. {@code leader} is a hint, 0 if unknown. */
  record NotLeader(int leader) implements RequestAnswer {}

  /** Nothing was logged: {@code queued} commands (or reads, for a read) wait already. */
  record Overloaded(int queued) implements RequestAnswer {}

  /** Nothing was logged: the proposal has {@code length} bytes, {@code lengthMax} are allowed. */
  record TooLarge(long length, int lengthMax) implements RequestAnswer {}

  /** Leadership was lost while the command was in the log, undecided: it may still take effect. */
  record Undetermined() implements RequestAnswer {}

  /** The answers specific to {@link Event.ReadRequested}. */
  sealed interface OnReads extends RequestAnswer {}

  /**
   * The read index: a read is linearizable once the state machine has applied {@code slot}.
   *
   * @param reached the position of the leader's state machine when it answered, which covers every
   *     acknowledged command; 0 if this replica is the leader
   */
  record ReadableAt(long slot, long reached) implements OnReads {
    /**
     * Whether a state at slot {@code applied} and position {@code own} lacks at most {@code
     * missing} acknowledged commands. If {@code missing} is 0, only slots are compared: the state
     * must also have entries that were decided and visible to others but not yet acknowledged.
     */
    public boolean isSeenBy(long applied, long own, long missing) {
      return applied >= slot || (missing > 0 && own >= reached - missing);
    }
  }

  /**
   * No leader confirmed a read index before the deadline. {@code leader} is the node that was asked
   * last, possibly this one; 0 if no leader was known.
   */
  record Unconfirmed(int leader) implements OnReads {}

  /** The answers specific to {@link Event.Reconfigure} and {@link Event.TransferRequested}. */
  sealed interface OnMembership extends RequestAnswer {}

  /** The requested {@code configuration} is decided and in force. */
  record Reconfigured(Configuration configuration) implements OnMembership {}

  /** A dry run: {@code next} would be proposed now. */
  record Permitted(Configuration next) implements OnMembership {}

  /** Nothing was logged: configuration {@code asked} is not the successor of {@code current}. */
  record OutOfTurn(long current, long asked) implements OnMembership {}

  /** Nothing was logged: a membership change or leadership transfer is in progress. */
  record ChangeInProgress() implements OnMembership {}

  /**
   * Nothing was logged: the voters in {@code lacking} are silent or lag by more than a window.
   * Without them, the next configuration lacks a quorum or its first leader.
   */
  record NotReady(List<Integer> lacking) implements OnMembership {
    public NotReady {
      lacking = List.copyOf(lacking);
    }
  }

  /** The requested {@code leader} has been promised the next ballot. */
  record Transferred(int leader) implements OnMembership {}

  /** This replica remains leader: {@code target} is not a voter, or did not take over in time. */
  record NotTransferred(int target) implements OnMembership {}
}
