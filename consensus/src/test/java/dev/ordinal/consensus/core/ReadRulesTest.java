package dev.ordinal.consensus.core;

import static dev.ordinal.consensus.core.Subject.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads at a replica that does not lead, and what a leader owes those who ask it. */
class ReadRulesTest {
  private static final long DEADLINE = 100;
  private static final Incarnation OWN_DISK = new Incarnation(0, 1);
  private static final Ballot LEADER = ballot(1, 2);

  /** How far the leader's state machine has come. */
  private static final long REACHED = 30;

  private static final int RETRY = Subject.PATIENT.retryTicks();

  @Test
  void aFollowerSleepsUntilAHeartbeatUnlessAReadWaitsOrItsLeaderIsLost() {
    Subject subject = following();
    assertThat(subject.replica.ticksUntilDue()).isGreaterThan(Subject.PATIENT.heartbeatTicks());

    subject.step(read(1));
    assertThat(subject.replica.ticksUntilDue()).isOne();

    subject.receive(2, answer(nonce(1), 7));
    subject.step(new Event.PeerLost(2));
    assertThat(subject.tick(subject.replica.ticksUntilDue() - 1)).isEmpty();
    assertThat(subject.tick(1)).isNotEmpty();
  }

  @Test
  void aLeaderSleepsExactlyUntilItsNextHeartbeatUnlessAReadWaits() {
    Subject subject = Subject.leading(Subject.SETTINGS, Subject.empty());
    assertThat(subject.tick(subject.replica.ticksUntilDue() - 1)).isEmpty();
    assertThat(subject.tick(1)).isNotEmpty();

    subject.receive(2, new Message.ReadQuestion(nonce(1)));
    assertThat(subject.replica.ticksUntilDue()).isOne();
  }

  @Test
  void oneQuestionStandsForAllReadsThatWait() {
    Subject subject = following();
    assertThat(subject.step(read(1), read(2))).containsExactly(question(2, 1));
    assertThat(subject.step(read(3))).isEmpty();

    assertThat(subject.receive(2, answer(nonce(1), 7)))
        .containsExactly(readable(1, 7), readable(2, 7), question(2, 2));
    assertThat(subject.receive(2, answer(nonce(2), 8))).containsExactly(readable(3, 8));
  }

  @Test
  void aQuestionWithoutAnAnswerIsAskedAgainByAnotherNonce() {
    Subject subject = following();
    subject.step(read(1));
    assertThat(subject.tick(RETRY)).containsExactly(question(2, 2));
  }

  // What was decided when the first question came says nothing of a read that began later.

  @Test
  void aLateAnswerSettlesOnlyReadsThatBeganBeforeItsQuestion() {
    Subject subject = following();
    subject.step(read(1));
    subject.step(read(2));
    subject.tick(RETRY);

    assertThat(subject.receive(2, answer(nonce(1), 7))).containsExactly(readable(1, 7));
    assertThat(subject.receive(2, answer(nonce(2), 8))).containsExactly(readable(2, 8));
  }

  @Test
  void anAnswerToTheProcessBeforeIsNone() {
    Subject subject = following();
    subject.step(read(1));
    Nonce before = new Nonce(OWN_DISK, Subject.BOOT - 1, 1);
    Nonce otherDisk = new Nonce(new Incarnation(0, 9), Subject.BOOT, 1);
    assertThat(subject.receive(2, answer(before, 7))).isEmpty();
    assertThat(subject.receive(2, answer(otherDisk, 7))).isEmpty();
  }

  @Test
  void aNewLeaderIsAskedAtOnce() {
    Subject subject = following();
    subject.step(read(1));
    assertThat(subject.receive(3, new Message.Heartbeat(ballot(2, 3), 0, 1, 1, 0)))
        .contains(question(3, 2));
  }

  @Test
  void whoeverWaitedLongEnoughIsToldWhoWasAskedInVain() {
    Subject subject = following();
    subject.step(new Event.ReadRequested(1, 30), new Event.ReadRequested(2, 20));
    assertThat(subject.step(new Event.DeadlinesCame(29))).containsExactly(unconfirmed(2, 2));
    assertThat(subject.step(new Event.DeadlinesCame(30))).containsExactly(unconfirmed(1, 2));

    Subject alone = Subject.awake(Subject.empty());
    alone.step(read(3));
    assertThat(alone.step(new Event.DeadlinesCame(DEADLINE))).containsExactly(unconfirmed(3, 0));
  }

  @Test
  void aLeaderAnswersOthersAfterARoundThatBeganLater() {
    Subject leader = Subject.leading(Subject.SETTINGS, Subject.empty());
    leader.receive(3, new Message.Accepted(ballot(1, 1), 1, 0));
    leader.persisted();
    leader.step(new Event.Applied(1));
    Message.Heartbeat before = heartbeat(leader.tick(Subject.PATIENT.heartbeatTicks()));
    leader.receive(2, echo(before, before.readSequence()));

    Nonce asked = new Nonce(new Incarnation(0, 3), 1, 5);
    Message.Heartbeat beat = heartbeat(leader.receive(3, new Message.ReadQuestion(asked)));
    assertThat(leader.receive(2, echo(beat, before.readSequence()))).isEmpty();
    assertThat(leader.receive(2, echo(beat, beat.readSequence())))
        .containsExactly(new Action.SendReadAnswer(3, asked, 1));
  }

  @Test
  void onlyALeaderAnswers() {
    Nonce asked = new Nonce(new Incarnation(0, 3), 1, 5);
    assertThat(following().receive(3, new Message.ReadQuestion(asked))).isEmpty();
  }

  @Test
  void allMembersShowWhatWasCommittedBefore() {
    Cluster cluster = new Cluster(Settings.DEFAULT, 3);
    int leader = cluster.elect();
    for (int member = 1; member <= 3; member++) {
      long written = cluster.propose(leader, "at " + member);
      long read = cluster.read(member);
      assertThat(cluster.verdicts.get(read))
          .isEqualTo(
              new RequestAnswer.ReadableAt(
                  cluster.slots.getOrDefault(written, 0L), member == leader ? 0 : member));
    }
  }

  @Test
  void aMemberThatIsCutOffFromTheOthersConfirmsNothing() {
    Cluster cluster = new Cluster(Settings.DEFAULT, 3);
    int old = cluster.elect();
    cluster.cut(old);
    long read = cluster.read(old);
    cluster.propose(cluster.elect(), "newer");
    cluster.give(old, new Event.DeadlinesCame(Cluster.DEADLINE));
    assertThat(cluster.verdicts.get(read)).isInstanceOf(RequestAnswer.Unconfirmed.class);
  }

  /** Follows member 2; nothing is decided. */
  private static Subject following() {
    Subject subject = Subject.awake(Subject.empty());
    subject.receive(2, new Message.Heartbeat(LEADER, 0, 1, 1, 0));
    return subject;
  }

  private static Event read(long ticket) {
    return new Event.ReadRequested(ticket, DEADLINE);
  }

  private static Nonce nonce(long count) {
    return new Nonce(OWN_DISK, Subject.BOOT, count);
  }

  private static Action question(int to, long count) {
    return new Action.Send(to, new Message.ReadQuestion(nonce(count)), Action.NO_WRITE);
  }

  private static Message answer(Nonce nonce, long slot) {
    return new Message.ReadAnswer(nonce, slot, REACHED);
  }

  private static Action readable(long ticket, long slot) {
    return new Action.Answer(ticket, new RequestAnswer.ReadableAt(slot, REACHED));
  }

  private static Action unconfirmed(long ticket, int leader) {
    return new Action.Answer(ticket, new RequestAnswer.Unconfirmed(leader));
  }

  private static Message.Heartbeat heartbeat(List<Action> effects) {
    return (Message.Heartbeat) ((Action.Send) effects.getFirst()).message();
  }

  private static Message echo(Message.Heartbeat beat, long round) {
    return new Message.HeartbeatReply(beat.ballot(), round, beat.sentTick(), 1, 1, 1, 0, 1, false);
  }
}
