package dev.ordinal.chaos.history;

import static dev.ordinal.chaos.history.HandMade.at;
import static dev.ordinal.chaos.history.HandMade.blind;
import static dev.ordinal.chaos.history.HandMade.commit;
import static dev.ordinal.chaos.history.HandMade.delete;
import static dev.ordinal.chaos.history.HandMade.effect;
import static dev.ordinal.chaos.history.HandMade.entry;
import static dev.ordinal.chaos.history.HandMade.refusedAt;
import static dev.ordinal.chaos.history.HandMade.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The judges accept a pool only if it counts exactly what its rows hold. */
class PoolJudgeTest {
  private static final String NODE = "pool/node";
  private static final String JOB = "pool/job";
  private static final SeenContent PLACED =
      SeenContent.of("", List.of(new SeenAllocation(NODE, cpu(3))));
  private static final Told TOLD = new Told.Committed(1, List.of(0), Map.of(JOB, List.of(NODE)));

  @ParameterizedTest
  @CsvSource({
    "4, 2, 1, ALLOCATED_TWICE",
    "4, 3, 0, ALLOCATED_TWICE",
    "2, 3, 1, ALLOCATED_TWICE",
    "4, 4, 1, LEAKED",
    "4, 3, 2, LEAKED"
  })
  void aReadWithAWrongSumIsFoundWithoutTheJournal(long all, long used, long count, Kind expected) {
    SeenContent pool = new SeenContent.Pool(cpu(all), cpu(used), count, false);
    History history =
        reading(PoolJudge.KEYS, new SeenRow(JOB, PLACED, 1), new SeenRow(NODE, pool, 1));
    List<Anomaly> found = Judges.judgeWithoutJournal(history);

    assertThat(found).map(Anomaly::kind).containsExactly(expected);
    assertThat(Guarantee.POOLS.check(history, found))
        .isEqualTo(
            new Check(
                "nothing is allocated twice, and nothing leaks", "PoolJudge", 1, "states", 1));
  }

  @Test
  void aReadOfAPartOrWithoutPoolsDoesNotCount() {
    assertThat(PoolJudge.states(reading(new Range("", NODE), new SeenRow(JOB, PLACED, 1))))
        .isZero();
    assertThat(PoolJudge.states(reading(PoolJudge.KEYS))).isZero();
  }

  @Test
  void aListingThatOmitsAHolderOrNamesAnotherRowIsAWrongRead() {
    SeenRow holder = new SeenRow(JOB, PLACED, 1);
    SeenRow other = new SeenRow("pool/other", SeenContent.of("", List.of()), 1);
    SeenRow newer = new SeenRow("pool/newer", PLACED, 2);
    List<SeenRow> unchanged = List.of(holder, other);
    Span span = new Span(1, 0, 1);

    var right = new HolderListing(NODE, List.of(holder, newer)).asRead(span, 1, unchanged);
    assertThat(right.reading().ranges()).containsExactly(Range.of(JOB));
    assertThat(right.rows()).containsExactly(holder);

    var wrong = new HolderListing(NODE, List.of(other)).asRead(span, 1, unchanged);
    assertThat(wrong.reading().ranges()).containsExactly(Range.of(other.key()), Range.of(JOB));
    assertThat(wrong.rows()).isEmpty();
  }

  @Test
  void aWatchMustShowThePoolsOfItsOrderIdAndNoOtherRows() {
    SeenContent unused = new SeenContent.Pool(cpu(4), cpu(0), 0, false);
    SeenContent.Pool used = new SeenContent.Pool(cpu(4), cpu(3), 1, false);

    assertThat(ofWatch(SeenRow.watched(NODE, used))).isEmpty();
    assertThat(ofWatch(SeenRow.watched(NODE, unused))).containsExactly(Kind.WRONG_POOL_VIEW);
    assertThat(ofWatch()).containsExactly(Kind.WRONG_POOL_VIEW);
  }

  /** The anomalies of reads, if a watch shows {@code pools} after one job was placed. */
  private static List<Kind> ofWatch(SeenRow... pools) {
    SeenOperation view = reading(PoolJudge.KEYS, pools).operations().getFirst();
    History history =
        new History(
            List.of(view),
            List.of(entry(1, "a", new Effect(JOB, PLACED), node(1))),
            List.of(),
            List.of(),
            0,
            Map.of(view.span().client(), ClientRole.POOL_WATCH),
            PlacerHistory.NONE);
    return Judges.judge(history).stream()
        .map(Anomaly::kind)
        .filter(kind -> kind != Kind.INVENTED)
        .toList();
  }

  @Test
  void anExpiredRowMustFreeItsAllocation() {
    assertThat(kinds(TOLD, List.of(), entry(2, JournalEntry.ENDED, effect(JOB, null), node(0))))
        .isEmpty();
    assertThat(kinds(TOLD, List.of(), entry(2, JournalEntry.ENDED, effect(JOB, null))))
        .containsExactly(Kind.LEAKED, Kind.WRONG_END);
  }

  @Test
  void aPoolInUseMustStay() {
    assertThat(kinds(TOLD, then(delete(NODE), refusedAt(1)))).isEmpty();
    assertThat(kinds(TOLD, then(delete(NODE), at(2)), entry(2, "b", effect(NODE, null))))
        .containsExactly(Kind.ALLOCATED_TWICE, Kind.MISFIT);
  }

  @Test
  void onlyADemandThatDoesNotFitMayBeRefused() {
    assertThat(kinds(TOLD, then(allocate("pool/other", 2), refusedAt(1)))).isEmpty();
    assertThat(kinds(TOLD, then(allocate("pool/other", 1), refusedAt(1))))
        .containsExactly(Kind.WRONG_REFUSAL);
    assertThat(kinds(TOLD, then(allocate(JOB, 4), refusedAt(1))))
        .containsExactly(Kind.WRONG_REFUSAL);
  }

  @Test
  void onlyAForcedDemandMayExceedTheCapacity() {
    String other = "pool/job2";
    Told told = new Told.Committed(2, List.of(0), Map.of(other, List.of(NODE)));
    JournalEntry beyond = entry(2, "b", new Effect(other, PLACED), node(2));
    SeenChange forced =
        new SeenChange.Allocate(
            other,
            "",
            null,
            List.of(new SeenDemand(cpu(3), List.of(NODE), 1, SeenDemand.Kind.FORCED)));

    assertThat(kinds(TOLD, then(forced, told), beyond)).isEmpty();
    assertThat(kinds(TOLD, then(allocate(other, 3), told), beyond))
        .containsExactly(Kind.ALLOCATED_TWICE, Kind.MISFIT);
  }

  @Test
  void anUpdatedRowStillExpiresAndAnOverwrittenOneDoesNot() {
    JournalEntry written = entry(2, "b", new Effect(JOB, PLACED));
    JournalEntry ended = entry(3, JournalEntry.ENDED, effect(JOB, null), node(0));

    assertThat(kinds(TOLD, then(new SeenChange.Update(JOB, ""), at(2)), written, ended)).isEmpty();
    assertThat(kinds(TOLD, then(new SeenChange.Put(JOB, ""), at(2)), written, ended))
        .containsExactly(Kind.WRONG_END);
  }

  @Test
  void theOutcomeMustNameThePool() {
    assertThat(kinds(at(1), List.of())).containsExactly(Kind.WRONG_OUTCOME);
  }

  private static SeenAmounts cpu(long amount) {
    return new SeenAmounts(amount, 0);
  }

  private static Effect node(int jobs) {
    return new Effect(NODE, new SeenContent.Pool(cpu(4), cpu(3L * jobs), jobs, false));
  }

  private static SeenChange allocate(String key, long cpu) {
    SeenDemand demand = new SeenDemand(cpu(cpu), List.of("pool/missing", NODE));
    return new SeenChange.Allocate(key, "", new SeenTenure.Limited(1), List.of(demand));
  }

  private static List<SeenOperation> then(SeenChange change, Told outcome) {
    return List.of(commit(span(3, 4), blind("b", change), outcome));
  }

  private static History reading(Range range, SeenRow... rows) {
    SeenOperation read =
        new SeenOperation.Read(span(1, 2), false, new Reading(1, List.of(range)), List.of(rows));
    return new History(List.of(read), List.of(), List.of(), List.of());
  }

  /** Order ID 1 creates the node and places the job, and its client is told {@code first}. */
  private static List<Kind> kinds(Told first, List<SeenOperation> later, JournalEntry... after) {
    List<SeenOperation> operations = new ArrayList<>(later);
    operations.add(
        commit(
            span(1, 2),
            blind("a", new SeenChange.CreatePool(NODE, cpu(4)), allocate(JOB, 3)),
            first));
    List<JournalEntry> journal = new ArrayList<>(List.of(after));
    journal.addFirst(entry(1, "a", new Effect(JOB, PLACED), node(1)));
    return Judges.judge(new History(operations, journal, List.of(), List.of())).stream()
        .map(Anomaly::kind)
        .toList();
  }
}
