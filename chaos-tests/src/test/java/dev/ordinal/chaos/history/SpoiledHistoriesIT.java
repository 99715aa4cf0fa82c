package dev.ordinal.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.system.SystemRun;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Of sound histories of whole systems that are spoiled in one place, none is let pass. */
class SpoiledHistoriesIT {
  /** Of each run this many places at most. */
  private static final int PLACES_MAX = 10;

  private static final int SPOILED_MIN = 5;

  private static final List<History> SOUND =
      LongStream.rangeClosed(1, 25).mapToObj(seed -> SystemRun.of(seed, null).history()).toList();

  @Test
  void nobodyCondemnsWhatIsSound() {
    assertThat(SOUND).allSatisfy(history -> assertThat(Judges.judge(history)).isEmpty());
  }

  @Test
  void staleReads() {
    assertCondemned(Spoiler::staleListReads, JournalJudge::judge, Kind.OUTDATED);
    assertCondemned(Spoiler::staleListReads, AppendJudge::judge, Kind.G_SINGLE_REALTIME);
    assertCondemned(Spoiler::staleRegisterReads, JournalJudge::judge, Kind.OUTDATED);
    assertCondemned(Spoiler::staleRegisterReads, RegisterJudge::judge, Kind.NOT_LINEARIZABLE);
  }

  @Test
  void lostAppends() {
    assertCondemned(Spoiler::lostAppends, JournalJudge::judge, Kind.WRONG_READ);
    assertCondemned(Spoiler::lostAppends, AppendJudge::judge, Kind.values());
  }

  @Test
  void readsOfWhatNeverHappened() {
    assertCondemned(Spoiler::abortedReads, JournalJudge::judge, Kind.WRONG_OUTCOME);
    assertCondemned(Spoiler::abortedReads, AppendJudge::judge, Kind.G1A_ABORTED_READ);
  }

  @Test
  void phantomsAndOtherChangesOfWhatWasRead() {
    assertCondemned(Spoiler::missedChanges, JournalJudge::judge, Kind.MISFIT);
  }

  @Test
  void refusalsWithoutReason() {
    assertCondemned(Spoiler::refusalsWithoutReason, JournalJudge::judge, Kind.WRONG_REFUSAL);
  }

  @Test
  void waysInWhichNothingWasDone() {
    assertCondemned(Spoiler::wrongWays, JournalJudge::judge, Kind.WRONG_OUTCOME);
  }

  @Test
  void duplicateCommitsGapsAndSwappedOrder() {
    assertCondemned(Spoiler::repeatedEntries, JournalJudge::judge, Kind.TWICE);
    assertCondemned(
        Spoiler::missingEntries, JournalJudge::judge, Kind.ORDER_NOT_DENSE, Kind.INVENTED);
    assertCondemned(Spoiler::swappedEntries, JournalJudge::judge, Kind.WRONG_OUTCOME);
  }

  @Test
  void whatEndsBeforeItsTime() {
    assertCondemned(Spoiler::earlyEnds, JournalJudge::judge, Kind.WRONG_END);
  }

  @Test
  void wrongSubscriptions() {
    assertCondemned(Spoiler::wrongSubscriptions, JournalJudge::judge, Kind.WRONG_SUBSCRIPTION);
  }

  private static void assertCondemned(
      Function<Spoiler, Stream<History>> spoil,
      Function<History, List<Anomaly>> judge,
      Kind... expected) {
    int spoiled = 0;
    for (History sound : SOUND) {
      for (History wrong : spoil.apply(new Spoiler(sound)).limit(PLACES_MAX).toList()) {
        assertThat(judge.apply(wrong)).extracting(Anomaly::kind).containsAnyOf(expected);
        spoiled++;
      }
    }
    assertThat(spoiled).as("places to spoil").isGreaterThan(SPOILED_MIN);
  }
}
