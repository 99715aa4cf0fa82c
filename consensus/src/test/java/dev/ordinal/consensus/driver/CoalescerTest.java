package dev.ordinal.consensus.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Entries wait only for a peer that decisions do not need, and only for a moment. */
class CoalescerTest {
  private final List<Message> sent = new ArrayList<>();
  private final Coalescer peer = new Coalescer(sent::add);

  /** Says that the slot before is decided. */
  private Message accept(long slot, int bytes, long nowNanos) {
    Entry entry = Entry.batch(Payload.wrap(new byte[bytes]));
    LoggedEntry logged = new LoggedEntry(slot, entry, EntryHash.of(new byte[32]));
    Message accept = new Message.Accept(Ballot.NONE, logged, slot - 1);
    peer.send(accept, nowNanos);
    return accept;
  }

  @Test
  void aPeerThatTookPartInTheLastDecisionGetsEachEntryAtOnce() {
    peer.acknowledged(1, false);
    Message next = accept(2, 1, 0);

    assertThat(sent).containsExactly(next);
  }

  @Test
  void aSlowerPeerGetsEntriesTogetherWhenTheFirstHasWaitedItsTime() {
    Message first = accept(2, 1, 0);
    Message second = accept(3, 1, 10);
    Message commit = new Message.Commit(Ballot.NONE, 3);
    peer.send(commit, 20);

    assertThat(sent).isEmpty();
    assertThat(peer.nanosUntilDue(20)).isEqualTo(Coalescer.ACCEPT_NANOS_MAX - 20);
    peer.flush();
    assertThat(sent).containsExactly(first, second, commit);
  }

  @Test
  void aSlowerPeerStopsWaitingOnceADecisionNeededIt() {
    Message first = accept(2, 1, 0);
    peer.flush();
    peer.acknowledged(2, false);
    Message second = accept(3, 1, 10);

    assertThat(sent).containsExactly(first, second);
  }

  @Test
  void anEntryThatIsLargeOrComesAloneDoesNotWait() {
    Message large = accept(2, Coalescer.SMALL_BYTES_MAX + 1, 0);
    assertThat(sent).containsExactly(large);

    Message alone = accept(3, 1, Coalescer.ACCEPT_NANOS_MAX);
    assertThat(sent).containsExactly(large, alone);
  }

  @Test
  void aSteadyStreamOfEntriesNeedsNoCommitMessages() {
    long gap = Coalescer.ACCEPT_NANOS_MAX / 2;
    for (long slot = 1; slot <= 10; slot++) {
      accept(slot, 1, slot * gap);
      peer.acknowledged(slot, false);
      peer.send(new Message.Commit(Ballot.NONE, slot), slot * gap);
      assertThat(peer.nanosUntilDue(slot * gap)).isEqualTo(2 * gap);
    }

    assertThat(sent).hasSize(10).hasOnlyElementsOfType(Message.Accept.class);
  }

  @Test
  void theCommitOfALoneEntryNeedsNoTimer() {
    Message alone = accept(1, 1, Coalescer.ACCEPT_NANOS_MAX);
    Message commit = new Message.Commit(Ballot.NONE, 1);
    peer.send(commit, Coalescer.ACCEPT_NANOS_MAX);

    assertThat(sent).containsExactly(alone, commit);
  }

  @Test
  void theCommitOfALargeEntryDoesNotWait() {
    Message large = accept(2, Coalescer.SMALL_BYTES_MAX + 1, 0);
    Message commit = new Message.Commit(Ballot.NONE, 2);
    peer.send(commit, 1);

    assertThat(sent).containsExactly(large, commit);
  }

  @Test
  void noOtherMessageWaitsOrOvertakes() {
    Message first = accept(2, 1, 0);
    Message transfer = new Message.Transfer(Ballot.NONE, 2);
    peer.send(transfer, 10);

    assertThat(sent).containsExactly(first, transfer);
  }
}
