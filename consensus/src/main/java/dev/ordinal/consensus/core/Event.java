package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;

/** The inputs of the consensus state machine. */
public sealed interface Event {
  /**
   * One tick has passed while this replica was running. The driver does not replay ticks missed in
   * a pause, because the replica could not have heard its leader during that time.
   */
  record Tick() implements Event {}

  /**
   * {@code message} arrived from node {@code from}, which need not be a member. It may be delayed,
   * duplicated or reordered.
   */
  record Received(int from, Message message) implements Event {}

  /** The connection to {@code member} broke: a hint that its process ended, never a proof. */
  record PeerLost(int member) implements Event {}

  /**
   * A connection to {@code node} was established. A new node, which knows no configuration yet, can
   * only ask such peers.
   */
  record PeerMet(int node) implements Event {}

  /**
   * A client proposes {@code commands} for one slot. {@code ticket} identifies the request for the
   * driver.
   */
  record Proposed(long ticket, List<Payload> commands) implements Event {
    public Proposed {
      commands = List.copyOf(commands);
    }

    /** The total size of the commands. */
    public long bytes() {
      long bytes = 0;
      for (Payload command : commands) {
        bytes += command.length();
      }
      return bytes;
    }
  }

  /**
   * A client asks for a linearizable read at this replica, in any role. The answer is {@link
   * RequestAnswer.ReadableAt}, or {@link RequestAnswer.Unconfirmed} at {@code deadline}.
   */
  record ReadRequested(long ticket, long deadline) implements Event {}

  /**
   * The clock of read deadlines shows {@code now}. Deadlines cannot use ticks, because a caller's
   * timeout keeps running while this replica is paused.
   */
  record DeadlinesCame(long now) implements Event {}

  /**
   * A clock reading, taken after all earlier events: every message that this replica sent in {@code
   * tick} or later is younger than a lease. The driver adds this event for reads if {@link
   * Timing#heldMicros} is not 0. Counting ticks would be unsafe, because the process may have been
   * paused.
   */
  record LeaseLooked(long tick) implements Event {}

  /**
   * Requests {@code next} as the next configuration. The answer is {@link
   * RequestAnswer.Reconfigured} once that is decided, or a refusal. A {@code dryRun} proposes
   * nothing, and gets {@link RequestAnswer.Permitted} or the same refusal.
   */
  record Reconfigure(long ticket, Configuration next, boolean dryRun) implements Event {}

  /**
   * Requests a leadership transfer to the voter {@code target}. The answer is {@link
   * RequestAnswer.Transferred} once {@code target} has been promised a ballot, or a refusal.
   */
  record TransferRequested(long ticket, int target) implements Event {}

  /** The write that {@link Action.Persist} started is durable, and all before it. */
  record Persisted(long group) implements Event {}

  /**
   * The state machine has applied everything through {@code slot}. Every {@link Action.Apply} must
   * eventually be reported, or backpressure ({@link Settings#unappliedBytesMax}) stops the replica.
   * One event may cover many slots.
   */
  record Applied(long slot) implements Event {}

  /**
   * The state machine is working on a long slot. Repeated within every election timeout, this keeps
   * a leader from taking that work for a stall.
   */
  record Applying() implements Event {}

  /**
   * The log may be compacted through {@code slot}: the state machine is durable that far, and no
   * outgoing snapshot needs those entries.
   */
  record Compactable(long slot) implements Event {}
}
