package dev.ordinal.consensus.core;

import static dev.ordinal.consensus.core.Subject.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a leader may answer reads by a lease, and what others owe it for that. */
class LeaseRulesTest {
  private static final Timing LEASED = Subject.PATIENT.withLeases(10_000);
  private static final Settings SETTINGS = Settings.DEFAULT.withTiming(LEASED);
  private static final Ballot OWN = ballot(1, 1);
  private static final Ballot LEADER = ballot(1, 2);
  private static final Ballot RIVAL = ballot(2, 3);
  private static final int HELD_TICKS = LEASED.electionTicksMin();

  // The leader.

  @Test
  void aReadByALeaseNeedsNoRound() {
    Subject leader = leading();
    long tick = echoed(leader, LEASED.heldMicros());
    assertThat(leader.step(read(5), new Event.LeaseLooked(tick)))
        .containsExactly(new Action.Answer(5, new RequestAnswer.ReadableAt(1, 0)));
  }

  @Test
  void aLeaseThatIsOverLeavesItToARound() {
    Subject leader = leading();
    long tick = echoed(leader, LEASED.heldMicros());
    assertThat(leader.step(read(5), new Event.LeaseLooked(tick + 1)))
        .allMatch(LeaseRulesTest::isHeartbeat)
        .hasSize(2);
  }

  @Test
  void whoeverHoldsForLessGivesNoLease() {
    Subject leader = leading();
    long tick = echoed(leader, LEASED.heldMicros() - 1);
    assertThat(leader.step(read(5), new Event.LeaseLooked(tick)))
        .allMatch(LeaseRulesTest::isHeartbeat);
  }

  @Test
  void aLookAtTheClockCountsForWhatWasAskedBeforeIt() {
    Subject leader = leading();
    long tick = echoed(leader, LEASED.heldMicros());
    leader.step(read(5), new Event.LeaseLooked(tick));
    assertThat(leader.step(read(6))).allMatch(LeaseRulesTest::isHeartbeat);
  }

  @Test
  void nobodyLeadsByALeaseAfterTellingAnotherToTakeOver() {
    Subject leader = leading();
    long tick = echoed(leader, LEASED.heldMicros());
    assertThat(leader.step(new Event.TransferRequested(1, 2)))
        .contains(new Action.Send(2, new Message.Transfer(OWN, 1), Action.NO_WRITE));
    assertThat(leader.step(read(5), new Event.LeaseLooked(tick)))
        .allMatch(LeaseRulesTest::isHeartbeat);
    for (int i = 0; i <= LEASED.electionTicksMax(); i++) {
      leader.tick(1);
      tick = echoed(leader, LEASED.heldMicros());
    }
    assertThat(leader.step(read(6), new Event.LeaseLooked(tick)))
        .as("it leads on, by rounds")
        .noneMatch(Action.Answer.class::isInstance);
  }

  // Everybody else.

  @Test
  void whoeverHeardALeaderPromisesNobodyElseForALease() {
    Subject follower = following();
    follower.tick(HELD_TICKS - 1);
    assertThat(follower.receive(3, prepare(Ballot.NONE))).isEmpty();
    follower.tick(1);
    assertThat(follower.receive(3, prepare(Ballot.NONE))).isNotEmpty();
  }

  @Test
  void aBrokenConnectionEndsNoLease() {
    Subject follower = following();
    follower.step(new Event.PeerLost(2));
    assertThat(follower.receive(3, prepare(Ballot.NONE))).isEmpty();
  }

  @Test
  void whoeverWasToldToTakeOverNeedNotWait() {
    assertThat(following().receive(3, prepare(LEADER))).isNotEmpty();
  }

  /** Node 2 was elected once more since it handed over, and has a lease again. */
  @Test
  void aHandoverOfAnEarlierBallotEndsNoLease() {
    Subject follower = following();
    follower.receive(2, new Message.Heartbeat(ballot(2, 2), 0, 1, 1, 0));
    assertThat(follower.receive(3, new Message.Prepare(ballot(3, 3), 0, LEADER))).isEmpty();
  }

  @Test
  void aLeaderThatResignedHasNoLease() {
    Subject follower = following();
    follower.receive(2, new Message.Resigned(LEADER));
    assertThat(follower.receive(3, prepare(Ballot.NONE))).isNotEmpty();

    Subject late = following();
    late.receive(2, new Message.Heartbeat(ballot(2, 2), 0, 1, 1, 0));
    late.receive(2, new Message.Resigned(LEADER));
    assertThat(late.receive(3, new Message.Prepare(ballot(3, 3), 0, Ballot.NONE))).isEmpty();
  }

  private static Message prepare(Ballot predecessor) {
    return new Message.Prepare(RIVAL, 0, predecessor);
  }

  private static Subject following() {
    Subject subject = Subject.awake(SETTINGS, Subject.empty());
    subject.receive(2, new Message.Heartbeat(LEADER, 0, 1, 1, 0));
    return subject;
  }

  /** Its barrier is decided, also by member 2, and applied. */
  private static Subject leading() {
    Subject subject = Subject.leading(SETTINGS, Subject.empty());
    subject.receive(2, new Message.Accepted(OWN, 1, 0));
    subject.persisted();
    subject.step(new Event.Applied(1));
    return subject;
  }

  /**
   * Member 2 echoes the next heartbeat and holds for this long; the tick in which that was sent.
   */
  private static long echoed(Subject leader, long heldMicros) {
    List<Action> effects = List.of();
    while (effects.stream().noneMatch(LeaseRulesTest::isHeartbeat)) {
      effects = leader.tick(1);
    }
    Action.Send sent =
        (Action.Send)
            effects.stream().filter(LeaseRulesTest::isHeartbeat).findFirst().orElseThrow();
    Message.Heartbeat beat = (Message.Heartbeat) sent.message();
    leader.receive(
        2,
        new Message.HeartbeatReply(
            OWN, beat.readSequence(), beat.sentTick(), 1, 1, 1, heldMicros, 1, false));
    return beat.sentTick();
  }

  private static boolean isHeartbeat(Action effect) {
    return effect instanceof Action.Send send && send.message() instanceof Message.Heartbeat;
  }

  private static Event read(long ticket) {
    return new Event.ReadRequested(ticket, 100);
  }
}
