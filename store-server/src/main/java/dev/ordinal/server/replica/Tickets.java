package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.Clocks;
import dev.ordinal.journal.transaction.Command;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending requests to consensus, by ticket: the request ID that consensus returns with the
 * result.
 */
final class Tickets {
  /**
   * Pending commands are also kept decoded, so that apply need not decode them again, up to this
   * much heap.
   */
  static final long DECODED_BYTES_MAX = 10 << 20;

  private final AtomicLong waitingBytes = new AtomicLong();
  private final ConcurrentMap<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicLong last = new AtomicLong();

  /** A pending request. */
  sealed interface Pending {
    /**
     * A proposal of {@code count} commands and {@code bytes} of heap, made at {@code nanos}.
     *
     * @param commands null if they have to be decoded again
     */
    record Submitted(
        int count,
        long bytes,
        @Nullable List<Command> commands,
        ProposalCallback caller,
        long nanos)
        implements Pending {}

    /** A request for a read index, made at {@code asked}. */
    record Reading(ReadIndexCallback reader, Clocks.Moment asked) implements Pending {}

    /** A change of the members or of the leader. */
    record Changing(Consumer<RequestAnswer> caller) implements Pending {}
  }

  long issue(SlotProposal proposal, ProposalCallback caller) {
    List<Command> commands = proposal.commands();
    boolean fits = waitingBytes.addAndGet(proposal.decodedBytes()) <= DECODED_BYTES_MAX;
    return issue(
        new Pending.Submitted(
            commands.size(),
            proposal.decodedBytes(),
            fits ? commands : null,
            caller,
            System.nanoTime()));
  }

  long issue(Pending waiting) {
    long ticket = last.incrementAndGet();
    pending.put(ticket, waiting);
    return ticket;
  }

  /** As {@link #redeem}, but the request stays pending. */
  @Nullable Pending find(long ticket) {
    return pending.get(ticket);
  }

  /** Null if the ticket was answered already. */
  @Nullable Pending redeem(long ticket) {
    Pending redeemed = pending.remove(ticket);
    if (redeemed instanceof Pending.Submitted submitted) {
      waitingBytes.addAndGet(-submitted.bytes());
    }
    return redeemed;
  }
}
