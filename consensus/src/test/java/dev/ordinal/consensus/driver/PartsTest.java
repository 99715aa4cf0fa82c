package dev.ordinal.consensus.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartsTest {
  private static final RecoveredState EMPTY =
      new RecoveredState(
          4,
          Ballot.NONE,
          Ballot.NONE,
          ConfigurationRange.first(Configuration.NONE),
          RecoveredState.Extent.NONE,
          0,
          EntryHash.START,
          List.of());

  @Test
  void aMessageLeavesWhenItsGroupIsDurable() {
    List<Message> sent = new ArrayList<>();
    Outbox outbox = new Outbox(new Recorder(sent), 4, () -> 0);
    Message now = new Message.Want(1, false, 1);
    Message soon = new Message.Want(2, false, 1);
    Message later = new Message.Want(3, false, 1);

    outbox.send(new Action.Send(2, later, 6));
    outbox.send(new Action.Send(2, soon, 5));
    outbox.send(new Action.Send(2, now, Action.NO_WRITE));
    assertThat(sent).containsExactly(now);

    outbox.release(5);
    assertThat(sent).containsExactly(now, soon);
    outbox.release(6);
    assertThat(sent).containsExactly(now, soon, later);
  }

  @Test
  void aCommitLeavesUnlessAnAcceptHasSaidTheSame() {
    AtomicLong now = new AtomicLong();
    List<Message> sent = new ArrayList<>();
    Outbox outbox = new Outbox(new Recorder(sent), 0, now::get);
    Message commit = new Message.Commit(Ballot.NONE, 1);
    Message accept = new Message.Accept(Ballot.NONE, logged(2), 1);
    Message other = new Message.Closed(2, 1);

    outbox.send(new Action.Send(2, commit, Action.NO_WRITE));
    outbox.send(new Action.Send(2, accept, Action.NO_WRITE));
    outbox.send(new Action.Send(2, commit, Action.NO_WRITE));
    outbox.send(new Action.Send(2, other, Action.NO_WRITE));
    assertThat(sent).containsExactly(accept, commit, other);

    outbox.send(new Action.Send(2, commit, Action.NO_WRITE));
    now.set(outbox.nanosUntilDue() - 1);
    outbox.sendOverdue();
    assertThat(sent).hasSize(3);
    now.incrementAndGet();
    outbox.sendOverdue();
    assertThat(sent).containsExactly(accept, commit, other, commit);
  }

  /** All answers come while the leader writes its own log, so each is there for the decision. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2"})
  void onlyTheFirstPeersThatDecideGetTheNextEntryAtOnce(int peers, int needed) {
    List<Message> sent = new ArrayList<>();
    Outbox outbox = new Outbox(new Recorder(sent), 0, () -> 0);
    for (int peer = 1; peer <= peers; peer++) {
      outbox.acknowledged(peer, 1, needed);
    }
    outbox.acknowledged(1, 1, needed); // said twice

    for (int peer = 1; peer <= peers; peer++) {
      outbox.sendNow(peer, new Message.Accept(Ballot.NONE, logged(2), 1));
      assertThat(sent).hasSize(Math.min(peer, needed));
    }
  }

  @Test
  void theStateMachineGetsNothingThatIsNotDurableHere() {
    Machine machine = new Machine(_ -> {});
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 4, 0, () -> {});
    ApplyRunner applying = new ApplyRunner(machine, inbox, EMPTY, Runnable::run, _ -> {});

    applying.submit(apply(1, Action.NO_WRITE));
    applying.submit(apply(2, 5));
    applying.submit(apply(3, 6));
    applying.stepEnded();
    assertThat(machine.applied().slot()).isEqualTo(1);

    applying.release(5);
    applying.stepEnded();
    assertThat(machine.applied().slot()).isEqualTo(2);
    applying.release(6);
    applying.stepEnded();
    assertThat(machine.applied().slot()).isEqualTo(3);
  }

  @Test
  void whatNobodyWaitsForIsAppliedAfterTheMessagesOfItsStep() {
    Machine machine = new Machine(_ -> {});
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 0, 0, () -> {});
    List<Runnable> later = new ArrayList<>();
    ApplyRunner applying = new ApplyRunner(machine, inbox, EMPTY, later::add, _ -> {});

    applying.submit(new Action.Apply(logged(1), List.of(), Action.NO_WRITE));
    applying.stepEnded();
    assertThat(machine.applied().slot()).isZero();
    later.forEach(Runnable::run);
    assertThat(machine.applied().slot()).isEqualTo(1);
  }

  @Test
  void aSmallEntryThatMayTakeLongLeavesTheConsensusThreadFree() throws Exception {
    CompletableFuture<Thread> applier = new CompletableFuture<>();
    Machine machine = new Machine(_ -> applier.complete(Thread.currentThread()));
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 0, 0, () -> {});
    ApplyRunner applying =
        new ApplyRunner(machine, inbox, EMPTY, Runnable::run, applier::completeExceptionally);
    applying.start();

    LoggedEntry slow = LoggedEntry.after(EntryHash.START, 1, Machine.SLOW);
    applying.submit(new Action.Apply(slow, List.of(1L), Action.NO_WRITE));
    applying.stepEnded();

    assertThat(applier.get()).isNotSameAs(Thread.currentThread());
    applying.close();
  }

  private static Action.Apply apply(long slot, long after) {
    return new Action.Apply(logged(slot), List.of(1L), after);
  }

  private static LoggedEntry logged(long slot) {
    return LoggedEntry.after(EntryHash.START, slot, Entry.barrier());
  }

  @Test
  void releasedNamesOfThreadingsAreStillUnderstood() {
    assertThat(DriverSettings.Threading.values())
        .extracting(Enum::name)
        .contains("SEPARATE", "APPLY_FUSED", "LOG_FUSED", "FUSED", "PEER_FUSED");
  }

  @Test
  void missedTicksAreNotMadeUpFor() {
    AtomicLong now = new AtomicLong();
    Ticker ticker = new Ticker(Duration.ofNanos(10), now::get);
    assertThat(ticker.take()).isZero();
    assertThat(ticker.planSleep(1)).isEqualTo(10);

    now.set(55);
    assertThat(ticker.take()).isOne();
    assertThat(ticker.take()).isZero();
    assertThat(ticker.planSleep(1)).isEqualTo(10);
    now.set(67);
    assertThat(ticker.take()).isOne();
    assertThat(ticker.planSleep(1)).isEqualTo(8);
  }

  @ParameterizedTest
  @CsvSource({"9, 0", "35, 3", "50, 5", "1000, 5"})
  void aSleepYieldsTheTicksThatPassedButNoMoreThanPlanned(long wakesAt, int ticks) {
    AtomicLong now = new AtomicLong();
    Ticker ticker = new Ticker(Duration.ofNanos(10), now::get);
    assertThat(ticker.planSleep(5)).isEqualTo(50);

    now.set(wakesAt);
    assertThat(ticker.take()).isEqualTo(ticks);
    assertThat(ticker.take()).isZero();
  }

  /** A heartbeat may arrive at the end of the pause. Earlier ticks would shorten its lease. */
  @Test
  void aPauseDuringAStepDoesNotCountAsSleep() {
    AtomicLong now = new AtomicLong();
    Ticker ticker = new Ticker(Duration.ofNanos(10), now::get);
    ticker.planSleep(5);
    ticker.take();

    now.set(45);
    assertThat(ticker.planSleep(5)).isZero();
    assertThat(ticker.take()).isOne();
  }

  @Test
  void smallEntriesNeedNoOtherThreadUntilOneIsSlowAndKeepTheirOrder() throws Exception {
    List<Boolean> inline = new ArrayList<>();
    Thread consensus = Thread.currentThread();
    Machine machine = new Machine(_ -> inline.add(Thread.currentThread().equals(consensus)));
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 0, 0, () -> {});
    ApplyRunner applying = new ApplyRunner(machine, inbox, EMPTY, Runnable::run, _ -> {});
    LoggedEntry slow = LoggedEntry.after(EntryHash.START, 3, Machine.SLOW);

    applying.submit(apply(1, Action.NO_WRITE));
    applying.submit(apply(2, Action.NO_WRITE));
    applying.submit(new Action.Apply(slow, List.of(1L), Action.NO_WRITE));
    applying.submit(apply(4, Action.NO_WRITE));
    applying.stepEnded();
    applying.submit(apply(5, Action.NO_WRITE));
    applying.stepEnded();
    applying.start();
    applying.close();

    assertThat(inline).containsExactly(true, true, false, false, false);
  }

  @Test
  void aFullLaneRefusesAndTheOtherLaneDoesNot() {
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 0, 0, () -> {});
    Event request = new Event.Proposed(1, List.of(Payload.EMPTY));
    assertThat(inbox.offerRequests(List.of(request), 99)).isTrue();
    assertThat(inbox.offerRequests(List.of(request), 99)).isTrue();
    assertThat(inbox.offerRequests(List.of(request), 0)).isFalse();
    assertThat(inbox.offerMessage(new Event.PeerLost(2), 0)).isTrue();

    List<Event> taken = new ArrayList<>();
    inbox.take(taken, 2);
    assertThat(taken).containsExactly(new Event.PeerLost(2), request);
    assertThat(inbox.offerRequests(List.of(request), 0)).isTrue();
  }

  @Test
  void reportsOfTheProcessItselfComeFirstAndOnce() {
    Inbox inbox = new Inbox(new Quota(4, 100), new Quota(4, 100), 7, 3, () -> {});
    inbox.offerMessage(new Event.PeerLost(2), 0);
    inbox.persisted(8);
    inbox.persisted(9);
    inbox.applied(4);
    inbox.applied(6);

    List<Event> taken = new ArrayList<>();
    inbox.take(taken, 10);
    inbox.take(taken, 10);

    assertThat(taken)
        .containsExactly(
            new Event.Persisted(8),
            new Event.Persisted(9),
            new Event.Applied(6),
            new Event.PeerLost(2));
  }

  private record Recorder(List<Message> sent) implements PeerTransport {
    @Override
    public void start(Inbound inbound) {}

    @Override
    public void send(int to, Message message) {
      sent.add(message);
    }
  }
}
