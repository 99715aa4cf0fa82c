package dev.ordinal.consensus.core;

import static dev.ordinal.consensus.core.Subject.ballot;
import static dev.ordinal.consensus.core.Subject.log;
import static dev.ordinal.consensus.core.Subject.recovered;
import static dev.ordinal.consensus.core.Subject.sync;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where a log may begin, and what becomes of members that lack what is gone. */
class LogCompactionRulesTest {
  private static final Ballot LEADER = ballot(1, 2);
  private static final List<LoggedEntry> LOG =
      log(IntStream.rangeClosed(1, 20).mapToObj(i -> "c" + i).toArray(String[]::new));

  @Test
  void aFollowerCutsBehindWhatAllHaveAndItsStateSurvivesWithout() {
    Subject subject = following(Settings.DEFAULT.logBytesMax());
    subject.step(new Event.Compactable(9));
    assertThat(heartbeat(subject, 0)).isEmpty();
    assertThat(heartbeat(subject, 20)).isEmpty(); // the log is small: it is cut in larger steps

    Subject eager = following(64);
    eager.step(new Event.Compactable(9));
    assertThat(heartbeat(eager, 6)).containsExactly(raised(9));
    assertThat(heartbeat(eager, 12)).isEmpty();
    eager.step(new Event.Compactable(15));
    assertThat(heartbeat(eager, 12)).containsExactly(raised(15));
  }

  @Test
  void aSlowMemberHoldsTheLogWithinTheBudget() {
    Subject subject = following(600);
    subject.step(new Event.Compactable(20));
    List<LogChange> cut = heartbeat(subject, 2);
    assertThat(cut).hasSize(1);
    LogPoint base = ((LogChange.RaiseBase) cut.getFirst()).base();
    assertThat(base.slot()).isBetween(10L, 16L);
    assertThat(heartbeat(subject, 2)).isEmpty();
    assertThat(heartbeat(subject, 19)).containsExactly(raised(19));
  }

  @Test
  void aSmallLogIsNotCutBecauseOfARestart() {
    LogCompaction small = new LogCompaction(Settings.DEFAULT, decidedThrough(20, 1 << 20));
    small.onCompactable(20);
    small.onHeldByAll(20);
    assertThat(small.raise()).isNull();
    LogCompaction large = new LogCompaction(Settings.DEFAULT, decidedThrough(20, 32 << 20));
    large.onCompactable(20);
    large.onHeldByAll(20);
    assertThat(large.raise()).isEqualTo(point(20));
  }

  private static RecoveredState decidedThrough(long slot, long bytes) {
    LogPoint point = point(slot);
    RecoveredState.Extent extent = new RecoveredState.Extent(LogPoint.START, bytes);
    ConfigurationRange range = ConfigurationRange.first(Subject.THREE);
    return new RecoveredState(7, LEADER, LEADER, range, extent, slot, point.hash(), List.of());
  }

  @Test
  void nothingIsCutThatTheStateMachineHasNotApplied() {
    Subject subject = following(64);
    subject.step(new Event.Compactable(1_000));
    assertThat(heartbeat(subject, 20)).containsExactly(raised(20));
  }

  @Test
  void whoAsksForWhatIsGoneIsToldWhereTheLogBegins() {
    Subject subject = following(64);
    subject.step(new Event.Compactable(9));
    heartbeat(subject, 9);
    assertThat(subject.receive(3, new Message.Want(8, false, 1)))
        .containsExactly(new Action.Send(3, new Message.Behind(point(9)), Action.NO_WRITE));
    assertThat(subject.receive(3, new Message.Want(9, false, 1)))
        .noneMatch(effect -> effect instanceof Action.Send);
  }

  @Test
  void whoLacksTheBaseFetchesASnapshotAndLetsOthersLead() {
    Subject subject = Subject.awake(recovered(LEADER, LEADER, 3, LOG.subList(0, 5)));
    assertThat(subject.receive(2, new Message.Behind(point(9))))
        .containsExactly(
            new Action.Observe(new Observation.OutOfLog(2, 9)), new Action.FetchSnapshot(2, 9));
    assertThat(subject.tick(10 * Subject.PATIENT.electionTicksMax()))
        .noneMatch(effect -> effect instanceof Action.Send);
  }

  @Test
  void whoHoldsTheBaseLearnsThatItIsDecided() {
    Subject subject = Subject.awake(recovered(LEADER, LEADER, 3, LOG.subList(0, 10)));
    subject.receive(2, new Message.Behind(point(9)));
    assertThat(subject.replica.view().decided()).isEqualTo(9);
  }

  @Test
  void anOldWordOfABaseChangesNothing() {
    Subject subject = Subject.awake(recovered(LEADER, LEADER, 3, LOG.subList(0, 5)));
    assertThat(subject.receive(2, new Message.Behind(point(3)))).isEmpty();
  }

  @Test
  void aSnapshotMovesTheLogThenTheStateAndOnlyForwards() {
    RecoveredState behind = recovered(ballot(7, 3), LEADER, 3, LOG.subList(0, 5));
    ConfigurationRange first = behind.range();
    assertThat(Installation.of(behind, 3, point(9), first))
        .isEqualTo(new Installation.LogFirst(List.of(raised(9))));
    assertThat(Installation.of(behind, 3, point(5), first))
        .isEqualTo(new Installation.LogFirst(List.of(raised(5))));
    assertThat(Installation.of(behind, 3, point(3), first)).isEqualTo(new Installation.Needless());
    RecoveredState moved =
        new RecoveredState(8, LEADER, LEADER, first, extent(9), 9, point(9).hash(), List.of());
    assertThat(Installation.of(moved, 3, point(9), first)).isEqualTo(new Installation.StateNext());
  }

  @Test
  void aStateThatWasLostIsReplacedAndTheLogStays() {
    ConfigurationRange first = ConfigurationRange.first(Subject.THREE);
    RecoveredState log =
        new RecoveredState(8, LEADER, LEADER, first, extent(5), 9, point(9).hash(), List.of());
    assertThat(Installation.of(log, 0, point(7), first)).isEqualTo(new Installation.StateNext());
    assertThat(Installation.of(log, 7, point(7), first)).isEqualTo(new Installation.Needless());
    assertThat(Installation.of(log, 0, point(4), first))
        .as("the log does not go on from it")
        .isEqualTo(new Installation.Needless());
  }

  @Test
  void whatContradictsASnapshotIsCut() {
    RecoveredState behind = recovered(LEADER, LEADER, 3, LOG.subList(0, 10));
    LogPoint other = new LogPoint(9, EntryHash.START);
    assertThat(Installation.of(behind, 3, other, behind.range()))
        .isEqualTo(
            new Installation.LogFirst(
                List.of(new LogChange.TruncateFrom(4), new LogChange.RaiseBase(other))));
  }

  @Test
  void aSnapshotOfALaterConfigurationRaisesTheBallots() {
    RecoveredState behind = recovered(LEADER, LEADER, 3, LOG.subList(0, 3));
    ConfigurationRange second =
        new ConfigurationRange(
            8, dev.ordinal.consensus.quorum.Configuration.ofMajorities(2, List.of(1, 2)));
    assertThat(Installation.of(behind, 3, point(9), second))
        .isEqualTo(
            new Installation.LogFirst(
                List.of(
                    raised(9),
                    new LogChange.SetRange(second),
                    new LogChange.SetBallots(second.firstBallot(), second.firstBallot()))));
  }

  private static RecoveredState.Extent extent(long slot) {
    return new RecoveredState.Extent(point(slot), 0);
  }

  private static LogPoint point(long slot) {
    return new LogPoint(slot, LOG.get((int) slot - 1).hash());
  }

  private static LogChange raised(long slot) {
    return new LogChange.RaiseBase(point(slot));
  }

  /** Has decided and applied the whole log, all of it durable. */
  private static Subject following(long logBytesMax) {
    Settings usual = Subject.SETTINGS;
    Settings settings =
        new Settings(
            usual.timing(),
            usual.commandBytesMax(),
            usual.batch(),
            usual.queue(),
            usual.window(),
            usual.recentBytesMax(),
            usual.pipeline(),
            usual.unappliedBytesMax(),
            logBytesMax);
    Subject subject = Subject.awake(settings, Subject.empty());
    subject.receive(2, sync(LEADER, 0, LOG, 20));
    subject.persisted();
    subject.step(new Event.Applied(20));
    return subject;
  }

  /** What the log is told at the tick after a heartbeat, but for the decided hint. */
  private static List<LogChange> heartbeat(Subject subject, long heldByAll) {
    subject.receive(2, new Message.Heartbeat(LEADER, 20, 1, 1, heldByAll));
    List<Action> effects = subject.tick(1);
    subject.persisted();
    return effects.stream()
        .filter(Action.Persist.class::isInstance)
        .flatMap(effect -> ((Action.Persist) effect).changes().stream())
        .filter(change -> !(change instanceof LogChange.SetDecided))
        .toList();
  }
}
