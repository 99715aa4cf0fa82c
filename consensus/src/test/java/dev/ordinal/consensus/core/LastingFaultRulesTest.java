package dev.ordinal.consensus.core;

import static dev.ordinal.consensus.core.Subject.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How timeouts adapt and retries back off. The simulator checks the resulting times. */
class LastingFaultRulesTest {
  private static final int TIMEOUT = Timing.DEFAULT.electionTicksMax();
  private static final Ballot OWN = ballot(1, 1);

  @Test
  void aLeaderWhoseEntriesDoNotArriveStepsDownAndThenLetsOthersCampaignFirst() {
    Subject leader = Subject.leading(Settings.DEFAULT, Subject.empty());
    leader.persisted();

    assertThat(ticksUntilItStepsDown(leader, Acceptor.UNMATCHED)).isEqualTo(3 * TIMEOUT + 1);

    ticksUntil(leader, Message.Probe.class::isInstance);
    assertThat(leader.receive(2, new Message.ProbeReply(1, 2, true, OWN))).isEmpty();
    assertThat(ticksUntil(leader, Message.Probe.class::isInstance)).isEqualTo(TIMEOUT);
    assertThat(leader.receive(2, new Message.ProbeReply(1, 2, true, OWN)))
        .contains(new Action.Observe(new Observation.Campaigned(ballot(2, 1))));
  }

  @Test
  void aLeaderWaitsLongForFollowersThatAreWritingButNotForEver() {
    Subject leader = Subject.leading(Settings.DEFAULT, Subject.empty());
    leader.persisted();

    assertThat(ticksUntilItStepsDown(leader, 1)).isEqualTo(Pace.TIMEOUTS_MAX * TIMEOUT + 1);
  }

  @Test
  void aLeaderThatWorksOnALongSlotStaysUntilThatWorkStops() {
    Subject leader = Subject.leading(Settings.DEFAULT, Subject.empty());
    leader.persisted();
    for (int tick = 0; tick < 20 * TIMEOUT; tick++) {
      leader.step(new Event.Applying());
      assertThat(tickBesideFollowersThatHaveApplied(leader)).isFalse();
    }
    assertThat(
            IntStream.range(0, 5 * TIMEOUT)
                .anyMatch(_ -> tickBesideFollowersThatHaveApplied(leader)))
        .isTrue();
  }

  @Test
  void aLongSlotDoesNotHideAHungLog() {
    Subject leader = Subject.leading(Settings.DEFAULT, Subject.empty());
    leader.persisted();
    leader.propose(1, "hangs");
    boolean hasSteppedDown = false;
    for (int tick = 0; tick < 2 * TIMEOUT && !hasSteppedDown; tick++) {
      leader.step(new Event.Applying());
      hasSteppedDown = tickBesideFollowersThatHaveApplied(leader);
    }
    assertThat(hasSteppedDown).isTrue();
  }

  /** Returns whether the leader has stepped down. */
  private static boolean tickBesideFollowersThatHaveApplied(Subject leader) {
    for (Action action : leader.tick(1)) {
      if (action instanceof Action.Observe(Observation.SteppedDown _)) {
        return true;
      }
      if (action instanceof Action.Send(int to, Message.Heartbeat beat, _)) {
        long decided = beat.leaderDecided();
        leader.receive(
            to,
            new Message.HeartbeatReply(OWN, 0, beat.sentTick(), 1, decided, decided, 0, 1, false));
      }
    }
    return false;
  }

  /** Both followers answer every heartbeat, have {@code received} this much, and sync nothing. */
  private static int ticksUntilItStepsDown(Subject leader, long received) {
    for (int ticks = 1; ticks < 100 * TIMEOUT; ticks++) {
      for (Action action : leader.tick(1)) {
        if (action instanceof Action.Observe(Observation.SteppedDown(_, var reason))) {
          assertThat(reason).isEqualTo(Observation.Reason.NO_PROGRESS);
          return ticks;
        }
        if (action instanceof Action.Send(int to, Message.Heartbeat beat, _)) {
          leader.receive(
              to,
              new Message.HeartbeatReply(
                  OWN, 0, beat.sentTick(), Acceptor.UNMATCHED, 0, 0, 0, received, false));
        }
      }
    }
    throw new AssertionError("it still leads");
  }

  @Test
  void aPauseOfAllDisksDeposesNobody() {
    Cluster cluster = new Cluster(Settings.DEFAULT, 3);
    int leader = cluster.elect();
    List.of(1, 2, 3).forEach(cluster::stall);
    long ticket = cluster.propose(leader, "x");
    cluster.tick(10 * TIMEOUT);
    List.of(1, 2, 3).forEach(cluster::resume);

    assertThat(cluster.slots).containsKey(ticket);
    assertThat(cluster.observations).noneMatch(Observation.SteppedDown.class::isInstance);
  }

  @Test
  void aLeaderWhoseDiskStaysSlowAfterAPauseOfAllDisksHandsOver() {
    Cluster cluster = new Cluster(Settings.DEFAULT, 3);
    int leader = cluster.elect();
    List.of(1, 2, 3).forEach(cluster::stall);
    cluster.propose(leader, "paused");
    cluster.tick(5 * TIMEOUT);
    List.of(1, 2, 3).forEach(cluster::resume);

    for (int write = 0; write < 6 && cluster.leaders().contains(leader); write++) {
      cluster.stall(leader);
      cluster.propose(leader, "slow");
      cluster.tick(5 * TIMEOUT);
      cluster.resume(leader);
      cluster.tick(1);
    }
    assertThat(cluster.leaders()).hasSize(1).doesNotContain(leader);
  }

  @Test
  void aVoterGivesACandidateTwiceTheTimeOfItsOwnPromise() {
    Subject voter = Subject.awake(Settings.DEFAULT, Subject.empty());
    voter.receive(2, new Message.Prepare(ballot(1, 2), 0, Ballot.NONE));
    assertThat(voter.tick(400)).as("no campaign while it writes").isEmpty();
    voter.persisted();

    voter.tick(800 + Timing.DEFAULT.electionTicksMin() - 1);
    assertThat(grants(voter)).isFalse();
    voter.tick(1);
    assertThat(grants(voter)).isTrue();
  }

  @Test
  void aReplicaThatDoesNotApplyDoesNotCampaign() {
    Subject subject = Subject.awake(Settings.DEFAULT, Subject.empty());
    subject.receive(2, Subject.sync(ballot(1, 2), 0, Subject.log("|"), 1));
    subject.persisted();
    assertThat(subject.tick(10 * TIMEOUT)).noneMatch(Action.Send.class::isInstance);

    subject.step(new Event.Applied(1));
    assertThat(ticksUntil(subject, Message.Probe.class::isInstance)).isOne();
  }

  @Test
  void eachFailedCampaignDoublesTheTimeForTheNext() {
    Subject voter = Subject.awake(Settings.DEFAULT, Subject.empty());
    List<Integer> waits = new ArrayList<>();
    for (int round = 1; round <= 7; round++) {
      voter.receive(2, new Message.Prepare(ballot(round, 2), 0, Ballot.NONE));
      voter.persisted();
      int ticks = 0;
      for (; !grants(voter); ticks++) {
        voter.tick(1);
      }
      waits.add(ticks);
    }
    assertThat(waits).containsExactly(40, 80, 160, 320, 640, 1_280, 1_280);
  }

  private static boolean grants(Subject voter) {
    return voter.receive(3, new Message.Probe(1, 1)).stream()
        .anyMatch(action ->
            action instanceof Action.Send(_, Message.ProbeReply reply, _) && reply.granted());
  }

  @Test
  void aCandidateKeepsItsBallotAndAsksLessAndLessOften() {
    Subject candidate = Subject.awake(Settings.DEFAULT, Subject.empty());
    candidate.campaign();

    assertThat(intervals(candidate, new Message.Prepare(OWN, 0, Ballot.NONE)::equals))
        .containsExactly(10, 20, 40, 80, 80);
  }

  @Test
  void aGrantCountsHoweverLateItComes() {
    Subject subject = Subject.awake(Settings.DEFAULT, Subject.empty());
    ticksUntil(subject, Message.Probe.class::isInstance);
    subject.receive(3, new Message.Probe(1, 5));

    assertThat(intervals(subject, Message.Probe.class::isInstance))
        .containsExactly(10, 20, 40, 80, 80);
    assertThat(subject.receive(2, new Message.ProbeReply(1, 1, true, Ballot.NONE)))
        .contains(new Action.Observe(new Observation.Campaigned(ballot(6, 1))));
  }

  private static List<Integer> intervals(Subject subject, Predicate<Message> sent) {
    return Stream.generate(() -> ticksUntil(subject, sent)).limit(5).toList();
  }

  private static int ticksUntil(Subject subject, Predicate<Message> sent) {
    for (int ticks = 1; ticks < 100 * TIMEOUT; ticks++) {
      if (subject.tick(1).stream()
          .anyMatch(action -> action instanceof Action.Send send && sent.test(send.message()))) {
        return ticks;
      }
    }
    throw new AssertionError("it sends no such message");
  }

  @Test
  void aPreferredVoterThatFailedAsLeaderWaitsLongerEachTime() {
    Cluster cluster = new Cluster(Settings.DEFAULT, 3);
    int first = cluster.elect();
    Configuration.Member preferred =
        new Configuration.Member(1, Configuration.Role.VOTER, 1, new Incarnation(0, 1), "");
    List<Configuration.Member> seats =
        List.of(
            preferred,
            cluster.seat(2, Configuration.Role.VOTER),
            cluster.seat(3, Configuration.Role.VOTER));
    cluster.reconfigure(first, Configuration.ofMajorities(2, 1, seats));

    List<Integer> timeouts = new ArrayList<>();
    for (int failure = 0; failure < 3; failure++) {
      cluster.cut(1);
      cluster.tick(TIMEOUT + 5);
      cluster.heal();
      int ticks = 0;
      for (; !cluster.leaders().contains(1) && ticks < 100 * TIMEOUT; ticks++) {
        cluster.tick(1);
      }
      timeouts.add(Math.round((float) ticks / TIMEOUT));
    }
    assertThat(timeouts).containsExactly(8, 16, 32);
  }
}
