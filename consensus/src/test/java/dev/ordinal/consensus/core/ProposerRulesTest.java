package dev.ordinal.consensus.core;

import static dev.ordinal.consensus.core.Subject.ballot;
import static dev.ordinal.consensus.core.Subject.log;
import static dev.ordinal.consensus.core.Subject.recovered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules R2, R5, R7 and R8: how a member comes to lead, and what it does then. */
class ProposerRulesTest {
  private static final Ballot OWN = ballot(1, 1);
  private static final Settings SETTINGS = Subject.SETTINGS;
  private static final LoggedEntry BARRIER = log("|").getFirst();

  // R2: choose.

  @Test
  void aCandidateAsksTheOthersWhileItWritesItsOwnPromise() {
    Subject subject = Subject.awake(Subject.empty());
    List<Action> asking = subject.tick(4_000);
    assertThat(asking)
        .startsWith(
            new Action.Send(2, new Message.Probe(1, 1), Action.NO_WRITE),
            new Action.Send(3, new Message.Probe(1, 1), Action.NO_WRITE));
    assertThat(subject.receive(2, new Message.ProbeReply(1, 1, true, Ballot.NONE)))
        .containsExactly(
            new Action.Observe(new Observation.Campaigned(OWN)),
            new Action.Send(2, new Message.Prepare(OWN, 0, Ballot.NONE), Action.NO_WRITE),
            new Action.Send(3, new Message.Prepare(OWN, 0, Ballot.NONE), Action.NO_WRITE),
            new Action.Persist(1, List.of(new LogChange.SetBallots(OWN, Ballot.NONE))));
  }

  @Test
  void aProbeThatNobodyGrantsChangesNothing() {
    Subject subject = Subject.awake(Subject.empty());
    subject.tick(4_000);
    assertThat(subject.receive(2, new Message.ProbeReply(1, 1, false, ballot(5, 3)))).isEmpty();
    assertThat(subject.tick(Subject.PATIENT.electionTicksMax()))
        .startsWith(new Action.Send(2, new Message.Probe(1, 6), Action.NO_WRITE));
  }

  @Test
  void theTailOfTheHighestBallotIsAdoptedEvenIfItIsShorter() {
    Ballot low = ballot(1, 2);
    Ballot high = ballot(2, 3);
    Subject subject = Subject.awake(recovered(low, low, 1, log("a", "b", "c")));
    subject.campaign();
    Ballot own = subject.replica.view().promised();
    List<LoggedEntry> theirs = log("a", "x");
    Message promise = new Message.Promise(own, high, 1, theirs.subList(1, 2));
    assertThat(subject.receive(3, promise))
        .containsExactly(
            new Action.Observe(new Observation.TailReplaced(2)),
            new Action.Persist(
                9,
                List.of(
                    new LogChange.SetBallots(own, own),
                    new LogChange.TruncateFrom(2),
                    new LogChange.Append(theirs.get(1)))));
    assertThat(subject.replica.view().role()).isEqualTo(ReplicaView.Role.CANDIDATE);
    assertThat(subject.persisted()).startsWith(new Action.Observe(new Observation.Elected(own)));
  }

  @Test
  void ofTwoTailsOfOneBallotTheLongerIsAdopted() {
    Ballot same = ballot(1, 2);
    List<LoggedEntry> longer = log("a", "b", "c");
    Subject subject = Subject.awake(recovered(same, same, 1, longer.subList(0, 2)));
    subject.campaign();
    Ballot own = subject.replica.view().promised();
    subject.receive(2, new Message.Promise(own, same, 1, longer.subList(1, 3)));
    assertThat(subject.replica.tail()).isEqualTo(longer.subList(1, 3));
  }

  @Test
  void aCandidateFirstLearnsWhatOthersKnowToBeDecided() {
    List<LoggedEntry> decided = log("a", "b", "c");
    Subject subject = Subject.awake(Subject.empty());
    subject.campaign();
    Message promise = new Message.Promise(OWN, ballot(1, 2), 3, List.of());
    assertThat(subject.receive(2, promise))
        .containsExactly(new Action.Send(2, new Message.Want(0, false, 1), Action.NO_WRITE));
    List<Action> learnt = subject.receive(2, new Message.CatchUp(decided, 3));
    assertThat(learnt).contains(new Action.Apply(decided.getLast(), List.of(), 2));
    assertThat(learnt.getLast())
        .isEqualTo(
            new Action.Persist(
                2,
                List.of(
                    new LogChange.Append(decided.get(0)),
                    new LogChange.Append(decided.get(1)),
                    new LogChange.Append(decided.get(2)),
                    new LogChange.SetBallots(OWN, OWN),
                    new LogChange.SetDecided(3))));
  }

  // R3 and R8 as the leader sees them: Sync, then stream, and a barrier first.

  @Test
  void aNewLeaderProposesABarrierAndSyncsThoseWhoPromised() {
    Subject subject = Subject.awake(Subject.empty());
    subject.campaign();
    subject.receive(2, new Message.Promise(OWN, Ballot.NONE, 0, List.of()));
    assertThat(subject.persisted())
        .startsWith(
            new Action.Observe(new Observation.Elected(OWN)),
            new Action.Observe(new Observation.LeaderChanged(1)),
            new Action.Send(2, Subject.sync(OWN, 0, List.of(BARRIER), 0), Action.NO_WRITE))
        .endsWith(new Action.Persist(3, List.of(new LogChange.Append(BARRIER))));
  }

  @Test
  void anAcceptLeavesBesideTheLeadersOwnWrite() {
    Subject subject = settled();
    LoggedEntry entry = log("|", "x").getLast();
    assertThat(subject.propose(9, "x"))
        .containsExactly(
            new Action.Send(2, new Message.Accept(OWN, entry, 1), Action.NO_WRITE),
            new Action.Persist(
                4, List.of(new LogChange.Append(entry), new LogChange.SetDecided(1))));
  }

  @Test
  void whatWaitsForADiskBecomesOneBatch() {
    Subject subject = settled();
    subject.propose(1, "a");
    subject.propose(2, "b");
    assertThat(subject.propose(3, "c")).isEmpty();
    assertThat(subject.propose(4, "d")).isEmpty();
    List<Action> effects = subject.step(new Event.Persisted(4));
    assertThat(effects).hasSize(2);
    assertThat(subject.replica.view().length()).isEqualTo(4);
    assertThat(subject.replica.view().queuedCommands()).isZero();
  }

  // R5: decide.

  @Test
  void aPromiseIsNoAcceptance() {
    Subject subject = Subject.leading(SETTINGS, Subject.empty());
    subject.persisted();
    assertThat(subject.replica.view().decided()).isZero();
  }

  @Test
  void theOwnVoteCountsOnceItIsDurable() {
    Subject subject = settled();
    subject.propose(9, "x");
    LoggedEntry entry = log("|", "x").getLast();
    subject.receive(2, new Message.Accepted(OWN, 2, 1));
    assertThat(subject.replica.view().decided()).isEqualTo(1);
    assertThat(subject.persisted())
        .containsExactly(
            new Action.Apply(entry, List.of(9L), Action.NO_WRITE),
            new Action.Send(2, new Message.Commit(OWN, 2), Action.NO_WRITE));
  }

  @Test
  void aQuorumWithoutTheLeadersDiskDecides() {
    Subject subject = settled();
    subject.propose(9, "x");
    subject.receive(2, new Message.Accepted(OWN, 2, 1));
    assertThat(subject.receive(3, new Message.Accepted(OWN, 2, 1)))
        .as("decided now, applied once it is durable here too")
        .contains(new Action.Apply(log("|", "x").getLast(), List.of(9L), 4));
    assertThat(subject.replica.view().decided()).isEqualTo(2);
    assertThatThrownBy(() -> subject.step(new Event.Applied(2)))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("I22");
  }

  @Test
  void anEntryWaitsForItsOwnGroupOnlyBeforeItIsApplied() {
    Subject subject = settled();
    subject.propose(1, "a");
    subject.propose(2, "b");
    subject.receive(2, new Message.Accepted(OWN, 3, 1));
    assertThat(subject.receive(3, new Message.Accepted(OWN, 3, 1)))
        .contains(
            new Action.Apply(log("|", "a").getLast(), List.of(1L), 4),
            new Action.Apply(log("|", "a", "b").getLast(), List.of(2L), 5));
  }

  @Test
  void oneMemberVotesOnceHoweverOftenItAnswers() {
    Subject subject = settled();
    subject.propose(9, "x");
    subject.receive(2, new Message.Accepted(OWN, 2, 1));
    subject.receive(2, new Message.Accepted(OWN, 2, 1));
    assertThat(subject.replica.view().decided()).isEqualTo(1);
  }

  @Test
  void acceptancesOfAnotherBallotDoNotCount() {
    Subject subject = settled();
    subject.propose(9, "x");
    subject.persisted();
    assertThat(subject.receive(2, new Message.Accepted(ballot(0, 2), 2, 1))).isEmpty();
  }

  @Test
  void memoryKeepsADecidedEntryOnlyWhileAMemberMayLackIt() {
    Message.Want everything = new Message.Want(0, true, OWN.configuration());
    assertThat(withFirstSlotAt(2).receive(3, everything))
        .anyMatch(action -> action instanceof Action.Send(int to, Message.Sync _, _) && to == 3)
        .noneMatch(Action.SendDecided.class::isInstance);
    assertThat(withFirstSlotAt(2, 3).receive(3, everything))
        .contains(new Action.SendDecided(3, 1, 1));
  }

  /** A leader to which {@code members} have said that they have decided the first slot. */
  private static Subject withFirstSlotAt(int... members) {
    Subject subject = settled();
    for (int member : members) {
      subject.receive(member, echo(new Message.Heartbeat(OWN, 1, 0, 0, 0), 0));
    }
    subject.tick(SETTINGS.timing().heartbeatTicks());
    subject.persisted();
    return subject;
  }

  // R7: window.

  @Test
  void theWindowBoundsWhatIsUndecided() {
    Settings narrow =
        new Settings(
            SETTINGS.timing(),
            64,
            new Quota(1, 128),
            SETTINGS.queue(),
            new Quota(2, 1_024),
            SETTINGS.recentBytesMax(),
            SETTINGS.pipeline(),
            SETTINGS.unappliedBytesMax(),
            1 << 20);
    Subject subject = Subject.leading(narrow, Subject.empty());
    for (int ticket = 1; ticket <= 5; ticket++) {
      subject.propose(ticket, "c" + ticket);
      subject.persisted();
    }
    assertThat(subject.replica.view().length()).isEqualTo(2);
    assertThat(subject.replica.view().queuedCommands()).isEqualTo(4);
    subject.receive(2, new Message.Accepted(OWN, 2, 0));
    assertThat(subject.replica.view().length()).isEqualTo(4);
  }

  @Test
  void commandsBeyondTheBoundsAreRefused() {
    Settings small =
        new Settings(
            SETTINGS.timing(),
            8,
            SETTINGS.batch(),
            new Quota(1, 100),
            SETTINGS.window(),
            SETTINGS.recentBytesMax(),
            SETTINGS.pipeline(),
            SETTINGS.unappliedBytesMax(),
            SETTINGS.logBytesMax());
    Subject subject = Subject.leading(small, Subject.empty());
    subject.propose(1, "first");
    subject.propose(2, "waits");
    assertThat(subject.propose(3, "too long for it"))
        .containsExactly(new Action.Answer(3, new RequestAnswer.TooLarge(15, 8)));
    assertThat(subject.propose(4, "full"))
        .containsExactly(new Action.Answer(4, new RequestAnswer.Overloaded(1)));
  }

  // R8: reads wait for the barrier and for a round that began after them.

  @Test
  void aReadIsAnsweredOnceABarrierIsAppliedAndALaterRoundConfirmed() {
    Subject subject = Subject.leading(SETTINGS, Subject.empty());
    List<Action> asked = subject.step(new Event.ReadRequested(5, 100));
    Action.Send sent = (Action.Send) subject.tick(1).getFirst();
    Message.Heartbeat heartbeat = (Message.Heartbeat) sent.message();
    assertThat(asked).isEmpty();

    subject.receive(2, echo(heartbeat, heartbeat.readSequence() - 1));
    subject.receive(2, echo(heartbeat, heartbeat.readSequence()));
    subject.receive(2, new Message.Accepted(OWN, 1, 0));
    subject.persisted();
    assertThat(subject.step(new Event.Applied(1)))
        .containsExactly(new Action.Answer(5, new RequestAnswer.ReadableAt(1, 0)));
  }

  @Test
  void anOlderRoundConfirmsNoRead() {
    Subject subject = settled();
    Action.Send before = (Action.Send) subject.tick(5).getFirst();
    subject.receive(2, echo((Message.Heartbeat) before.message(), 2));
    Message.Heartbeat round =
        (Message.Heartbeat)
            ((Action.Send) subject.step(new Event.ReadRequested(5, 100)).getFirst()).message();
    assertThat(subject.receive(2, echo(round, round.readSequence() - 1))).isEmpty();
    assertThat(subject.receive(2, echo(round, round.readSequence())))
        .containsExactly(new Action.Answer(5, new RequestAnswer.ReadableAt(1, 0)));
  }

  // Stepping down.

  @Test
  void aDeposedLeaderAnswersEveryCaller() {
    Subject subject = settled();
    subject.propose(1, "logged");
    subject.propose(2, "logged too");
    subject.propose(3, "waits");
    assertThat(subject.receive(3, new Message.Heartbeat(ballot(2, 3), 1, 1, 1, 0)))
        .startsWith(
            new Action.Answer(3, new RequestAnswer.NotLeader(3)),
            new Action.Answer(1, new RequestAnswer.Undetermined()),
            new Action.Answer(2, new RequestAnswer.Undetermined()),
            new Action.Observe(new Observation.SteppedDown(OWN, Observation.Reason.HIGHER_BALLOT)),
            new Action.Observe(new Observation.LeaderChanged(3)));
  }

  @Test
  void aLeaderThatNobodyEchoesStepsDownAndSaysSo() {
    Subject subject = settled();
    List<Action> effects = subject.tick(Subject.PATIENT.electionTicksMax() + 1);
    assertThat(effects)
        .endsWith(
            new Action.Send(2, new Message.Resigned(OWN), Action.NO_WRITE),
            new Action.Send(3, new Message.Resigned(OWN), Action.NO_WRITE),
            new Action.Observe(new Observation.SteppedDown(OWN, Observation.Reason.NO_QUORUM)),
            new Action.Observe(new Observation.LeaderChanged(0)));
  }

  /** Leads ballot 1.1; its barrier is decided and applied, everything is durable. */
  private static Subject settled() {
    Subject subject = Subject.leading(SETTINGS, Subject.empty());
    subject.receive(2, new Message.Accepted(OWN, 1, 0));
    subject.persisted();
    subject.step(new Event.Applied(1));
    return subject;
  }

  private static Message.HeartbeatReply echo(Message.Heartbeat heartbeat, long round) {
    return new Message.HeartbeatReply(
        heartbeat.ballot(),
        round,
        heartbeat.sentTick(),
        heartbeat.leaderDecided(),
        heartbeat.leaderDecided(),
        heartbeat.leaderDecided(),
        0,
        heartbeat.leaderDecided(),
        false);
  }
}
