package dev.ordinal.chaos.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Option;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is drawn reaches the store as it was meant, and what the store says is understood. */
class ClientTermsTest {
  private static final Key KEY = Key.of("k");
  private static final Value TEXT = Value.of("t");

  @Test
  void aKeyThatIsReadAndWrittenCountsAsReadOnce() {
    Reading reading = new Reading(7, List.of(Range.of("k"), Range.of("other")));
    Group group = sent(reading, new SeenChange.Put("k", "t"));
    assertThat(group.readKeys()).containsExactly(new Group.ReadKey(Key.of("other"), null));
    assertThat(operations(group)).containsExactly(Operation.put(KEY, TEXT));
  }

  @Test
  void whatIsWrittenWithoutALookIsWrittenBlindly() {
    Group group = sent(new Reading(7, List.of(Range.under("x/"))), new SeenChange.Put("k", "t"));
    assertThat(group.readRanges()).hasSize(1);
    assertThat(group.guards()).containsExactly(Guard.absent(KEY));
    assertThat(operations(group)).containsExactly(Operation.put(KEY, TEXT).asBlind());
  }

  @Test
  void eachMemberOfAGangIsAGroupWithItsWays() {
    Option first =
        new Option(List.of(new SeenGuard.Absent("k")), List.of(new SeenChange.Put("k", "t")));
    Option next = new Option(List.of(), List.of(new SeenChange.Add("n", -1)));
    SeenChange gang = new SeenChange.Gang(1, List.of(List.of(first, next), List.of(next)));
    dev.ordinal.client.Transaction sent =
        ClientTerms.transaction(
                new SeenTransaction("1.1", null, List.of(), List.of(gang)), HistoryId.ANY)
            .build();
    Alternative taking = Alternative.of(Operation.add(Key.of("n"), -1));
    assertThat(sent.policy()).isEqualTo(Policy.atLeast(1));
    assertThat(sent.groups())
        .extracting(Group::alternatives)
        .containsExactly(
            List.of(
                new Alternative(
                    List.of(Guard.absent(KEY)), List.of(Operation.put(KEY, TEXT).asBlind())),
                taking),
            List.of(taking));
  }

  @Test
  void onlyWhatMayHaveHappenedIsUnknown() {
    assertThat(
            ClientTerms.told(
                new Outcome.Committed(
                    OrderId.of(3), List.of(new GroupOutcome.Accepted(0)), Map.of())))
        .isEqualTo(new Told.Committed(3));
    assertThat(ClientTerms.told(new Outcome.Refused(List.of(), OrderId.of(3))))
        .isEqualTo(new Told.Refused(3));
    assertThat(ClientTerms.told(new Outcome.NotAccepted(Outcome.NotAccepted.Cause.UNAVAILABLE, "")))
        .isEqualTo(new Told.Dropped());
    assertThat(ClientTerms.told(new Outcome.Unknown(Optional.of(new TransactionId(1, 1)), "")))
        .isEqualTo(new Told.Unknown());
  }

  @Test
  void aRecordIsOfItsTransactionOrOfTheStoreItself() {
    assertThat(ClientTerms.entry(record(Map.of("id", "1.1"))))
        .isEqualTo(
            new JournalEntry(
                1, "1.1", List.of(new JournalEntry.Effect("k", new SeenContent.Counter(1, 0, 2)))));
    assertThat(ClientTerms.entry(record(Map.of("cause", "lease-ended"))).id())
        .isEqualTo(JournalEntry.ENDED);
    assertThat(ClientTerms.entry(record(Map.of())).id()).isNotEqualTo(JournalEntry.ENDED);
  }

  private static Group sent(Reading reading, SeenChange change) {
    SeenTransaction transaction =
        new SeenTransaction("1.1", reading, List.of(new SeenGuard.Absent("k")), List.of(change));
    return ClientTerms.transaction(transaction, new HistoryId(1)).build().groups().getFirst();
  }

  private static List<Operation> operations(Group group) {
    return group.alternatives().getFirst().operations();
  }

  private static JournalRecord record(Map<String, String> labels) {
    return new JournalRecord(
        OrderId.of(1),
        new JournalRecord.Author(1, 1, 1),
        labels,
        List.of(
            new dev.ordinal.client.Change(
                KEY, Row.of(KEY, new Counter(1, 0, 2), OrderId.of(1)), OrderId.NONE)),
        Value.of("digest"),
        Optional.empty(),
        Optional.empty());
  }
}
