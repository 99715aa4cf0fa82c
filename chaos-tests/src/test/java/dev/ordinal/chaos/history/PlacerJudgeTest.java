package dev.ordinal.chaos.history;

import static dev.ordinal.chaos.history.HandMade.effect;
import static dev.ordinal.chaos.history.HandMade.entry;
import static dev.ordinal.chaos.history.JournalEntry.UNSIGNED;
import static dev.ordinal.chaos.history.PlacerJudge.RIVAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly.Kind;
import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlacerJudgeTest {
  private static final String NODE = PlacerJudge.MACHINES + "1";
  private static final String TASK = PlacerJudge.TASKS + "1";
  private static final SeenAmounts SIZE = new SeenAmounts(1, 0);
  private static final SeenRequest REQUEST =
      new SeenRequest("a", List.of(TASK), SIZE, 1, 0, Set.of(SeenRequest.Feature.RESERVING));
  private static final PlacerCall.Ending FULL = new PlacerCall.Unplaced("FULL");
  private static final PlacerCall.Ending IN_DOUBT = new PlacerCall.InDoubt();
  private static final JournalEntry PLACED = entry(2, UNSIGNED, row(TASK, "a"));

  @Test
  void anAnswerNamesTheOrderIdAndThePoolsOfItsRow() {
    assertThat(kinds(placedAt(2), PLACED)).isEmpty();
    assertThat(kinds(placedAt(3), PLACED)).containsExactly(Kind.WRONG_PLACEMENT);
    assertThat(kinds(placedAt(2))).containsExactly(Kind.WRONG_PLACEMENT);
    assertThat(kinds(new PlacerCall.Placed(2, Map.of(TASK, List.of("other"))), PLACED))
        .containsExactly(Kind.WRONG_PLACEMENT);
  }

  @Test
  void anyOtherAnswerLeavesNothing() {
    assertThat(kinds(FULL, PLACED)).containsExactly(Kind.WRONG_PLACEMENT);
    assertThat(kinds(FULL, PLACED, entry(3, UNSIGNED, effect(TASK, null)))).isEmpty();
    assertThat(kinds(IN_DOUBT, PLACED)).isEmpty();
  }

  @Test
  void aCallIsPlacedAgainAfterAnUndoButNotAfterItsTaskHasEnded() {
    JournalEntry again = entry(4, UNSIGNED, row(TASK, "a"));

    assertThat(kinds(placedAt(4), PLACED, entry(3, UNSIGNED, effect(TASK, null)), again)).isEmpty();
    assertThat(kinds(placedAt(4), PLACED, entry(3, RIVAL, effect(TASK, null)), again))
        .containsExactly(Kind.PLACED_TWICE);
  }

  @Test
  void aRowIsTheOneThatItsCallAsksFor() {
    assertThat(kinds(IN_DOUBT, entry(2, UNSIGNED, row(TASK + "0", "a"))))
        .containsExactly(Kind.WRONG_PLACEMENT);
    assertThat(kinds(IN_DOUBT, entry(2, UNSIGNED, row(TASK, "b"))))
        .containsExactly(Kind.WRONG_PLACEMENT);
  }

  @Test
  void onlyAReservationMayExceedACapacityAndOnlyWhileItsCallMayWait() {
    JournalEntry reserved = entry(3, UNSIGNED, row(PlacerJudge.RESERVATIONS + TASK, "mark"));

    assertThat(kinds(placedAt(2), PLACED, entry(3, RIVAL, row(TASK + "0", RIVAL))))
        .containsExactly(Kind.OVERBOOKED);
    assertThat(kinds(IN_DOUBT, PLACED, reserved)).isEmpty();
    assertThat(kinds(placedAt(2), PLACED, reserved)).containsExactly(Kind.RESERVATION_LEFT);
  }

  @Test
  void aCallStartsWhenItIsItsTurn() {
    assertThat(kinds(placedAt(2), List.of(new PlacerHistory.Due("a", 2)), PLACED)).isEmpty();
    assertThat(kinds(placedAt(2), List.of(new PlacerHistory.Due("a", 1)), PLACED))
        .containsExactly(Kind.OVERTAKEN);
  }

  @Test
  void thePlacerWritesNoOtherKeys() {
    assertThat(kinds(FULL, entry(2, UNSIGNED, effect("note/1", "text"))))
        .containsExactly(Kind.INVENTED);
  }

  private static Effect row(String key, String value) {
    return new Effect(key, SeenContent.of(value, List.of(new SeenAllocation(NODE, SIZE))));
  }

  private static PlacerCall.Ending placedAt(long order) {
    return new PlacerCall.Placed(order, Map.of(TASK, List.of(NODE)));
  }

  private static List<Kind> kinds(PlacerCall.Ending ending, JournalEntry... entries) {
    return kinds(ending, List.of(), entries);
  }

  /** The first entry creates a machine for one task. */
  private static List<Kind> kinds(
      PlacerCall.Ending ending, List<PlacerHistory.Due> dues, JournalEntry... entries) {
    SeenContent machine = new SeenContent.Pool(SIZE, SeenAmounts.NONE, 0, false);
    List<JournalEntry> journal = new ArrayList<>(List.of(entries));
    journal.addFirst(entry(1, RIVAL, new Effect(NODE, machine)));
    PlacerHistory placer = new PlacerHistory(List.of(new PlacerCall(REQUEST, ending)), dues);
    History history = new History(List.of(), journal, List.of(), List.of(), 0, Map.of(), placer);
    return Judges.judge(history).stream().map(Anomaly::kind).toList();
  }
}
