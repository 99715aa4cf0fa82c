package dev.ordinal.chaos.history;

import static dev.ordinal.chaos.history.HandMade.DROPPED;
import static dev.ordinal.chaos.history.HandMade.UNKNOWN;
import static dev.ordinal.chaos.history.HandMade.at;
import static dev.ordinal.chaos.history.HandMade.blind;
import static dev.ordinal.chaos.history.HandMade.commit;
import static dev.ordinal.chaos.history.HandMade.delete;
import static dev.ordinal.chaos.history.HandMade.effect;
import static dev.ordinal.chaos.history.HandMade.entry;
import static dev.ordinal.chaos.history.HandMade.put;
import static dev.ordinal.chaos.history.HandMade.read;
import static dev.ordinal.chaos.history.HandMade.reading;
import static dev.ordinal.chaos.history.HandMade.refusedAt;
import static dev.ordinal.chaos.history.HandMade.row;
import static dev.ordinal.chaos.history.HandMade.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalJudgeTest {
  private static final JournalEntry ONE = entry(1, "a", effect("k", "1"));
  private static final JournalEntry TWO = entry(2, "b", effect("k", "2"));
  private static final SeenOperation PUT_ONE = commit(span(1, 2), blind("a", put("k", "1")), at(1));
  private static final SeenOperation PUT_TWO = commit(span(3, 4), blind("b", put("k", "2")), at(2));

  @Test
  void aJournalThatAgreesWithEverybodyIsSound() {
    assertThat(
            kinds(
                List.of(
                    PUT_ONE,
                    PUT_TWO,
                    read(span(2, 3), 1, "k", row("k", "1", 1)),
                    read(span(5, 6), 2, "k", row("k", "2", 2)),
                    read(span(5, 6), 2, "other")),
                ONE,
                TWO))
        .isEmpty();
  }

  @Test
  void whatIsUnknownMayBeThereOrNot() {
    List<SeenOperation> operations = List.of(putOne(UNKNOWN));
    assertThat(kinds(operations)).isEmpty();
    assertThat(kinds(operations, ONE)).isEmpty();
  }

  @Test
  void whatWasAcknowledgedStandsWhereItsClientWasTold() {
    assertThat(kinds(List.of(PUT_ONE))).containsExactly(Kind.WRONG_OUTCOME);
    assertThat(kinds(List.of(putOne(at(2))), ONE)).containsExactly(Kind.WRONG_OUTCOME);
  }

  @Test
  void whatWasRefusedOrDroppedIsNowhere() {
    assertThat(kinds(List.of(putOne(DROPPED)), ONE)).containsExactly(Kind.WRONG_OUTCOME);
    assertThat(kinds(List.of(putOne(refusedAt(0))), ONE)).contains(Kind.WRONG_OUTCOME);
  }

  @Test
  void aNeighbourMayCommitButNotChangeTheKeysOfTheHistory() {
    assertThat(kinds(List.of(), entry(1, JournalEntry.NEIGHBOUR))).isEmpty();
    assertThat(kinds(List.of(), entry(1, JournalEntry.NEIGHBOUR, effect("k", "1"))))
        .containsExactly(Kind.INVENTED);
  }

  @Test
  void nothingTakesEffectTwice() {
    JournalEntry again = entry(2, "a", effect("k", "1"));
    assertThat(kinds(List.of(PUT_ONE), ONE, again)).containsExactly(Kind.TWICE);
  }

  @Test
  void nothingTakesEffectThatNobodyAskedFor() {
    assertThat(kinds(List.of(), ONE)).containsExactly(Kind.INVENTED);
    assertThat(kinds(List.of(PUT_ONE), entry(1, "a", effect("k", "2"))))
        .containsExactly(Kind.WRONG_EFFECT);
    assertThat(kinds(List.of(PUT_ONE), entry(1, "a", effect("k", null))))
        .containsExactly(Kind.WRONG_EFFECT);
    assertThat(kinds(List.of(PUT_ONE), entry(1, "a"))).containsExactly(Kind.WRONG_EFFECT);
  }

  @Test
  void theStoreWritesRulesAndOwnersOfLeasesAndNothingElse() {
    String rule = "ordinal.access/rule/enforced";
    String owner = "ordinal.access/lease/ann\u001f7";
    assertThat(kinds(List.of(), entry(1, "?", effect(rule, "")), entry(2, "?", effect(owner, ""))))
        .isEmpty();
    for (JournalEntry invented :
        List.of(
            entry(1, "?"),
            entry(1, "?", effect(owner, null)),
            entry(1, "?", effect(owner, "1")),
            entry(1, "?", effect("k", "1"), effect(owner, "")),
            entry(1, "?", effect("k", "1"), effect(rule, "")))) {
      assertThat(kinds(List.of(), invented)).containsExactly(Kind.INVENTED);
    }
    SeenOperation blindly = read(span(1, 2), 1, rule);
    assertThat(kinds(List.of(blindly), entry(1, "?", effect(rule, ""))))
        .containsExactly(Kind.WRONG_READ);
  }

  @Test
  void orderIdsAreDense() {
    assertThat(kinds(List.of(putOne(at(2))), entry(2, "a", effect("k", "1"))))
        .containsExactly(Kind.ORDER_NOT_DENSE);
  }

  @Test
  void nothingStandsBeforeWhatWasKnownWhenItBegan() {
    SeenOperation early = commit(span(1, 2), blind("b", put("k", "2")), at(2));
    SeenOperation late = commit(span(3, 4), blind("a", put("k", "1")), at(1));
    assertThat(kinds(List.of(early, late), ONE, TWO)).containsExactly(Kind.OUTDATED);
    SeenOperation unanswered = commit(span(3, 4), blind("a", put("k", "1")), UNKNOWN);
    assertThat(kinds(List.of(early, unanswered), ONE, TWO)).containsExactly(Kind.OUTDATED);
  }

  @Test
  void aCurrentReadKnowsWhatWasKnownWhenItBegan() {
    SeenOperation stale = read(span(5, 6), 1, "k", row("k", "1", 1));
    assertThat(kinds(List.of(PUT_ONE, PUT_TWO, stale), ONE, TWO)).containsExactly(Kind.OUTDATED);
    Reading past = new Reading(1, List.of(Range.of("k")));
    SeenOperation wanted =
        new SeenOperation.Read(span(5, 6), false, past, List.of(row("k", "1", 1)));
    assertThat(kinds(List.of(PUT_ONE, PUT_TWO, wanted), ONE, TWO)).isEmpty();
  }

  @Test
  void aReadShowsTheStateAtItsOrderId() {
    assertThat(kinds(List.of(PUT_ONE, read(span(3, 4), 1, "k")), ONE))
        .containsExactly(Kind.WRONG_READ);
    assertThat(kinds(List.of(PUT_ONE, read(span(3, 4), 1, "k", row("k", "2", 1))), ONE))
        .containsExactly(Kind.WRONG_READ);
    assertThat(kinds(List.of(PUT_ONE, read(span(3, 4), 1, "k", row("k", "1", 0))), ONE))
        .containsExactly(Kind.WRONG_READ);
    assertThat(kinds(List.of(PUT_ONE, read(span(3, 4), 2, "k", row("k", "1", 1))), ONE))
        .containsExactly(Kind.INVENTED);
  }

  @Test
  void ofTwoWhoReadTheSameAndChangeItOneIsRefused() {
    SeenTransaction reader = reading(0, Range.of("k"), "b", put("k", "2"));
    assertThat(kinds(List.of(PUT_ONE, commit(span(3, 4), reader, at(2))), ONE, TWO))
        .containsExactly(Kind.MISFIT);
    assertThat(kinds(List.of(PUT_ONE, commit(span(3, 4), reader, refusedAt(1))), ONE)).isEmpty();
  }

  @Test
  void whatWasFoundEmptyCountsAsRead() {
    Range empty = Range.under("k");
    SeenTransaction first = reading(1, empty, "b", put("k", "2"));
    SeenOperation other = commit(span(1, 2), blind("o", put("o", "1")), at(1));
    SeenOperation phantom = commit(span(1, 9), blind("p", put("kk", "1")), at(2));
    JournalEntry otherEntry = entry(1, "o", effect("o", "1"));
    JournalEntry phantomEntry = entry(2, "p", effect("kk", "1"));
    assertThat(
            kinds(
                List.of(other, phantom, commit(span(3, 9), first, at(3))),
                otherEntry,
                phantomEntry,
                entry(3, "b", effect("k", "2"))))
        .containsExactly(Kind.MISFIT);
  }

  @Test
  void deletingCountsAsChanging() {
    SeenOperation delete = commit(span(3, 4), blind("d", delete("k")), at(2));
    SeenOperation reader =
        commit(span(3, 9), reading(1, Range.of("k"), "r", put("other", "1")), at(3));
    assertThat(
            kinds(
                List.of(PUT_ONE, delete, reader),
                ONE,
                entry(2, "d", effect("k", null)),
                entry(3, "r", effect("other", "1"))))
        .containsExactly(Kind.MISFIT);
  }

  @Test
  void aRefusalNeedsAReason() {
    SeenTransaction reader = reading(1, Range.of("k"), "b", put("k", "2"));
    assertThat(kinds(List.of(PUT_ONE, commit(span(3, 4), reader, refusedAt(1))), ONE))
        .containsExactly(Kind.WRONG_REFUSAL);
  }

  @Test
  void conditionsHoldWhereATransactionTakesEffect() {
    SeenTransaction create =
        new SeenTransaction("b", null, List.of(new SeenGuard.Absent("k")), List.of(put("k", "2")));
    assertThat(kinds(List.of(PUT_ONE, commit(span(3, 4), create, at(2))), ONE, TWO))
        .containsExactly(Kind.MISFIT);
    assertThat(kinds(List.of(PUT_ONE, commit(span(3, 4), create, refusedAt(1))), ONE)).isEmpty();
  }

  @Test
  void aCounterMovesWithinItsBounds() {
    SeenContent.Counter two = new SeenContent.Counter(2, 0, 2);
    SeenOperation create = commit(span(1, 2), blind("c", new SeenChange.Create("n", two)), at(1));
    SeenOperation take = commit(span(3, 4), blind("t", new SeenChange.Add("n", -1)), at(2));
    SeenOperation add = commit(span(3, 4), blind("a", new SeenChange.Add("n", 1)), UNKNOWN);
    JournalEntry created = entry(1, "c", new JournalEntry.Effect("n", two));
    List<SeenOperation> operations = List.of(create, take, add);

    assertThat(kinds(operations, created, counter(2, "t", 1))).isEmpty();
    assertThat(kinds(operations, created, counter(2, "t", 0))).containsExactly(Kind.WRONG_EFFECT);
    assertThat(kinds(operations, created, counter(2, "a", 3), counter(3, "t", 2)))
        .contains(Kind.MISFIT);
  }

  @Test
  void eachMemberOfAGangTakesTheFirstWayThatFits() {
    SeenOperation gang = commit(span(3, 4), gang(2), new Told.Committed(2, List.of(1, 0)));
    assertThat(
            kinds(List.of(PUT_ONE, gang), ONE, entry(2, "g", effect("l", "1"), effect("m", "1"))))
        .isEmpty();
    assertThat(kinds(List.of(PUT_ONE, gang), ONE, entry(2, "g", effect("m", "1"))))
        .containsExactly(Kind.WRONG_EFFECT);
  }

  @Test
  void itsClientKnowsInWhichWaysAGangWasDone() {
    SeenOperation gang = commit(span(3, 4), gang(2), new Told.Committed(2, List.of(0, 0)));
    assertThat(
            kinds(List.of(PUT_ONE, gang), ONE, entry(2, "g", effect("l", "1"), effect("m", "1"))))
        .containsExactly(Kind.WRONG_OUTCOME);
  }

  @Test
  void aGangOfTooFewDoesNothing() {
    SeenOperation putAll = commit(span(1, 2), blind("a", put("k", "1"), put("l", "1")), at(1));
    JournalEntry all = entry(1, "a", effect("k", "1"), effect("l", "1"));
    JournalEntry one = entry(2, "g", effect("m", "1"));
    Told diminished = new Told.Committed(2, List.of(Told.Committed.NOT_DONE, 0));

    assertThat(kinds(List.of(putAll, commit(span(3, 4), gang(1), diminished)), all, one)).isEmpty();
    assertThat(kinds(List.of(putAll, commit(span(3, 4), gang(2), diminished)), all, one))
        .containsExactly(Kind.MISFIT);
    assertThat(kinds(List.of(putAll, commit(span(3, 4), gang(2), refusedAt(1))), all)).isEmpty();
  }

  /** One member wants k, or else l; the other one wants m. */
  private static SeenTransaction gang(int least) {
    return blind(
        "g",
        new SeenChange.Gang(least, List.of(List.of(take("k"), take("l")), List.of(take("m")))));
  }

  private static Option take(String key) {
    return new Option(List.of(new SeenGuard.Absent(key)), List.of(put(key, "1")));
  }

  @Test
  void aSubscriberIsToldEverythingOnceAndInOrder() {
    List<SeenOperation> operations = List.of(PUT_ONE, PUT_TWO);
    assertThat(heard(operations, 0, 2, ONE, TWO)).isEmpty();
    assertThat(heard(operations, 1, 2, TWO)).isEmpty();
    assertThat(heard(operations, 0, 1, ONE)).isEmpty();
    for (List<JournalEntry> wrong :
        List.of(List.of(ONE), List.of(TWO), List.of(TWO, ONE), List.of(ONE, TWO, TWO))) {
      assertThat(heard(operations, 0, 2, wrong.toArray(JournalEntry[]::new)))
          .containsExactly(Kind.WRONG_SUBSCRIPTION);
    }
  }

  private static JournalEntry counter(long order, String id, long value) {
    return entry(order, id, new JournalEntry.Effect("n", new SeenContent.Counter(value, 0, 2)));
  }

  private static SeenOperation putOne(Told outcome) {
    return commit(span(1, 2), blind("a", put("k", "1")), outcome);
  }

  private static List<Kind> heard(
      List<SeenOperation> operations, long after, long through, JournalEntry... told) {
    Heard subscription = new Heard(1, List.of(Range.under("k")), after, List.of(told), through);
    return kinds(new History(operations, List.of(ONE, TWO), List.of(subscription), List.of()));
  }

  private static List<Kind> kinds(List<SeenOperation> operations, JournalEntry... journal) {
    return kinds(new History(operations, List.of(journal), List.of(), List.of()));
  }

  private static List<Kind> kinds(History history) {
    return JournalJudge.judge(history).stream().map(Anomaly::kind).toList();
  }
}
