package dev.ordinal.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Commands wait decoded as long as that takes little memory. */
class TicketsTest {
  private static final Command COMMAND = new Command.Barrier();

  /** That command counts ten times its size. */
  private static final long HALF = Tickets.DECODED_BYTES_MAX / 20;

  private final Tickets tickets = new Tickets();

  @Test
  void commandsBeyondTheBoundWaitEncoded() {
    long first = issue(HALF);
    long second = issue(HALF);
    long third = issue(1);
    assertThat(redeem(first)).containsExactly(COMMAND);
    assertThat(redeem(second)).containsExactly(COMMAND);
    assertThat(redeem(third)).isNull();
  }

  @Test
  void aTicketGivesItsRoomBackOnce() {
    long large = issue(3 * HALF);
    assertThat(redeem(large)).isNull();
    assertThat(tickets.redeem(large)).isNull();

    long whole = issue(2 * HALF);
    assertThat(redeem(issue(1))).isNull();
    assertThat(redeem(whole)).containsExactly(COMMAND);
  }

  @Test
  void largeValuesCountOnlyOnce() {
    byte[] value = new byte[1 << 20];
    Command put =
        new Command.Submit(
            Transaction.blind(List.of(new Operation.Put(Key.of("k"), Value.wrap(value), true))));
    long last = 0;
    for (int i = 0; i < 8; i++) {
      last = tickets.issue(SlotProposal.of(Payload.wrap(value), put), new Ignoring());
    }
    assertThat(redeem(last)).containsExactly(put);
  }

  private static final class Ignoring implements ProposalCallback {
    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      return ReplyBatch.NONE;
    }

    @Override
    public void onConsensusFailure(RequestAnswer answer) {}
  }

  private long issue(long bytes) {
    SlotProposal proposal = new SlotProposal();
    proposal.add(Payload.wrap(new byte[(int) bytes]), COMMAND);
    return tickets.issue(proposal, new Ignoring());
  }

  private @Nullable List<Command> redeem(long ticket) {
    return ((Tickets.Pending.Submitted) Objects.requireNonNull(tickets.redeem(ticket))).commands();
  }
}
