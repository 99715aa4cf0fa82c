package dev.ordinal.cli.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.cli.WrongTypes;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransactionFileTest {
  private static final Key KEY = Key.of("k");

  @Test
  void everyFieldOfTheFileReachesTheTransaction() {
    Transaction transaction =
        transaction(
            """
            {"readOrder": 17, "mode": "JOURNAL", "policy": "AT_LEAST", "atLeast": 1,
             "labels": {"why": "example"},
             "groups": [
               {"read": ["k"], "readRanges": [{"start": "k", "end": "l"}, {"start": "m"}],
                "guards": [{"key": "k", "exists": false}],
                "alternatives": [
                  {"operations": [{"key": "k", "add": -4}]},
                  {"guards": [{"key": "k", "counterAtLeast": 8}],
                   "operations": [{"key": "k", "put": "v"}]}]}]}
            """);
    assertThat(transaction.readOrder()).contains(OrderId.of(17));
    assertThat(transaction.mode()).isEqualTo(Mode.JOURNAL);
    assertThat(transaction.policy()).isEqualTo(Policy.atLeast(1));
    Group group = transaction.groups().getFirst();
    assertThat(group.readKeys()).extracting(Group.ReadKey::key).containsExactly(KEY);
    assertThat(group.readRanges())
        .extracting(Group.ReadRange::range)
        .containsExactly(KeyRange.between(KEY, Key.of("l")), KeyRange.from(Key.of("m")));
    assertThat(group.guards()).containsExactly(Guard.absent(KEY));
    assertThat(group.alternatives()).hasSize(2);
    assertThat(group.alternatives().getLast().guards())
        .containsExactly(Guard.counterAtLeast(KEY, 8));
  }

  @Test
  void everyOperationHasItsForm() {
    assertThat(operation("\"put\": \"v\"")).isEqualTo(Operation.put(KEY, Value.of("v")));
    assertThat(operation("\"delete\": true")).isEqualTo(Operation.delete(KEY));
    assertThat(operation("\"deleteUntil\": \"l\""))
        .isEqualTo(Operation.deleteRange(KeyRange.between(KEY, Key.of("l"))));
    assertThat(operation("\"add\": -2")).isEqualTo(Operation.add(KEY, -2));
    assertThat(operation("\"createCounter\": {\"value\": 1, \"low\": 0, \"high\": 2}"))
        .isEqualTo(Operation.createCounter(KEY, new Counter(1, 0, 2)));
    assertThat(operation("\"setBounds\": {\"low\": 0, \"high\": 2}"))
        .isEqualTo(Operation.setBounds(KEY, 0, 2));
    assertThat(operation("\"put\": \"v\", \"blind\": true"))
        .isEqualTo(Operation.put(KEY, Value.of("v")).asBlind());
  }

  @Test
  void reservationsNamesAndPartialMovesHaveTheirForms() {
    Demand cpu = Demand.of(Amounts.of("cpu", 1), Key.of("n"));
    String demand = "{'amounts': {'cpu': 1}, 'pools': ['n']";
    assertThat(
            operation("'put': '', 'ttl': '30s', 'allocate': [" + demand + ", 'reserving': true}]"))
        .isEqualTo(
            Operation.allocate(
                KEY, Value.of(""), Tenure.limited(Duration.ofSeconds(30)), cpu.reserving()));
    assertThat(operation("'reallocate': [{'pools': ['n'], 'exclusive': true}]"))
        .isEqualTo(Operation.reallocate(KEY, Demand.exclusive(Key.of("n"))));
    assertThat(operation("'reallocate': [" + demand + "}], 'replacing': 'n'"))
        .isEqualTo(Operation.reallocate(KEY, KeyRange.prefix("n"), cpu));
    assertThat(operation("'extend': '2h'")).isEqualTo(Operation.extend(KEY, Duration.ofHours(2)));
  }

  @Test
  void noFieldIsIgnoredAndNoneIsAssumed() {
    String put = "'operations': [{'key': 'k', 'put': ''}]";
    refuses("{'atLeast': 1, 'groups': [{" + put + "}]}", "\"atLeast\": 1 needs");
    refuses("{'policy': 'AT_LEAST', 'groups': [{" + put + "}]}", "needs \"atLeast\"");
    refuses("{'mode': 'JOURNAL', 'groups': [{" + put + "}]}", "needs \"readOrder\"");
    refuses("{'groups': [{'read': ['k'], " + put + "}]}", "need \"readOrder\"");
    refuses("{'groups': [{'readRanges': [{'start': 'k'}], " + put + "}]}", "need \"readOrder\"");
    refuses("{'groups': [{'alternatives': [{" + put + "}], " + put + "}]}", "not both");
    refusesOperation("'update': '', 'ttl': '1s'", "\"ttl\" on k needs");
    refusesOperation("'extend': '5'", "\"extend\" on k must be a time with a unit");
    refusesOperation("'put': '', 'ttl': '5'", "a time with a unit");
    refusesOperation("'put': '', 'replacing': 'n'", "needs \"reallocate\"");
    refusesOperation("'reallocate': [], 'replacing': ''", "not empty");
    refusesOperation("'reallocate': [{'pools': ['n']}]", "either \"amounts\" or");
    refusesOperation(
        "'reallocate': [{'pools': ['n'], 'amounts': {}, 'exclusive': true}]", "either");
    refusesOperation(
        "'reallocate': [{'pools': ['n'], 'exclusive': true, 'forced': true}]", "cannot also");
    refusesOperation("'setBounds': {'high': 5}", "setBounds.low is missing");
    refusesOperation("'createCounter': {'low': 0, 'high': 5}", "createCounter.value is missing");
    refusesOperation("'add': 9223372036854775808", "add must be a smaller whole number");
  }

  @Test
  void everyWrongTypeInEveryFieldIsNamed() {
    String all =
        """
        {'readOrder': 1, 'mode': 'KEYS', 'policy': 'AT_LEAST', 'atLeast': 1, 'labels': {'a': 'b'},
         'groups': [
          {'read': ['k'], 'readRanges': [{'start': 'k', 'end': 'l'}],
           'guards': [{'key': 'k', 'exists': true}, {'key': 'k', 'valueEquals': 'v'}],
           'operations': [
            {'key': 'k', 'put': 'v', 'ttl': '1s', 'blind': true, 'allocate': [
              {'amounts': {'cpu': 1}, 'pools': ['n'], 'distinct': 1, 'forced': false,
               'reserving': true, 'exclusive': false}]},
            {'key': 'k', 'reallocate': [], 'replacing': 'n'}, {'key': 'k', 'update': 'v'},
            {'key': 'k', 'extend': '1s'},
            {'key': 'k', 'delete': true}, {'key': 'k', 'deleteUntil': 'l'}, {'key': 'k', 'add': 1},
            {'key': 'k', 'createCounter': {'value': 0, 'low': 0, 'high': 0}},
            {'key': 'k', 'setBounds': {'low': 0, 'high': 0}},
            {'key': 'k', 'createPool': {'cpu': 1}}, {'key': 'k', 'resizePool': {'cpu': 1}},
            {'key': 'k', 'createPool': {}, 'labels': {'zone': 'a'}},
            {'key': 'k', 'labelPool': {'zone': 'a'}}, {'key': 'k', 'unlabelPool': ['zone']},
            {'key': 'k', 'closePool': true}, {'key': 'k', 'openPool': true},
            {'key': 'k', 'setCapacity': {'dimension': 'cpu', 'amount': 1}},
            {'key': 'k', 'deleteHolders': 't'}]},
          {'alternatives': [{'operations': [{'key': 'k', 'add': 1}], 'guards': [
            {'key': 'k', 'counterAtLeast': 1}, {'key': 'k', 'counterAtMost': 1}]}]}]}
        """;
    assertThat(transaction(all).groups()).hasSize(2);

    for (WrongTypes.Variant wrong : WrongTypes.of(all)) {
      assertThatIllegalArgumentException()
          .as(wrong.toString())
          .isThrownBy(() -> transaction(wrong.json()))
          .withMessageContaining(wrong.path() + " must be ")
          .withMessageContaining("but is " + wrong.shown());
    }
  }

  @Test
  void whatIsWrongIsNamed() {
    refuses("{\"groups\": [", "not a transaction", "line 1");
    refuses("{\"grops\": []}", "grops");
    refuses("{\"groups\": []}", "at least one group");
    refuses("{} {}", "not a transaction");
    refuses("{\"groups\": [], \"groups\": []}", "uplicate", "groups");
    refuses("{\"policy\": \"MOST\", \"groups\": []}", "policy must be one of", "INCREMENTAL");
    refuses("[]", "one JSON object");
    refusesOperation("\"put\": \"v\", \"add\": 1", "operation on k", "exactly one", "2");
    refusesOperation("\"resizePool\": {}, \"labels\": {}", "\"labels\" on k", "createPool");
    refusesOperation("\"labelPool\": {\"zone\": \"\"}", "label zone", "1 to 63");
    refusesOperation("\"delete\": false", "operation on k", "exactly one", "0");
    refusesOperation("\"blind\": true", "operation on k", "exactly one", "0");
    refusesOperation(
        "\"createCounter\": {\"value\": 3, \"low\": 0, \"high\": 2}", "value 3", "high 2");
  }

  @Test
  void aFieldThatIsWrongIsNamedByItsPathWithWhatMayStandThere() {
    refusesOperation(
        "\"ad\": 1", "there is no field groups[0].operations[0].ad", "add, allocate, blind");
    refusesOperation("\"add\": \"much\"", "groups[0].operations[0].add must be a whole number");
    refusesOperation("\"add\": -0.5", "groups[0].operations[0].add must be a whole number");
    refusesOperation("\"put\": {}", "groups[0].operations[0].put must be a text");
    refusesOperation("\"blind\": 7.5", "groups[0].operations[0].blind must be true or false");
    refuses("{\"groups\": {}}", "groups must be a list");
    refuses("{\"labels\": [], \"groups\": []}", "labels must be an object");
  }

  @Test
  void aNullIsRefusedWhereSomethingMustStand() {
    refuses("null", "one JSON object");
    refusesOperation("\"put\": null", "operations[0].put must be a text, but is null");
    refusesOperation(
        "\"createCounter\": {\"value\": null, \"high\": 2}", "createCounter.value must be a whole");
    refuses(
        "{\"groups\": [{\"operations\": [{\"key\": null, \"put\": \"v\"}]}]}",
        "groups[0].operations[0].key must be a text");
    refuses("{\"groups\": [{\"operations\": [{\"put\": \"v\"}]}]}", "key");
    refuses("{\"groups\": [null]}", "groups[0]");
    refuses("{\"groups\": [{\"operations\": [null]}]}", "groups[0].operations[0]");
    refuses("{\"groups\": [{\"read\": [null]}]}", "groups[0].read[0]");
    refuses("{\"groups\": [{\"guards\": [{\"exists\": true}]}]}", "key");
    refuses("{\"groups\": [{\"readRanges\": [{\"end\": \"z\"}]}]}", "start");
    refuses("{\"labels\": {\"a\": null}, \"groups\": []}", "labels.a must be a text");
  }

  @Test
  void commentsAndACommaAfterTheLastItemAreNoFault() {
    String plain = file("\"put\": \"v\"");
    assertThat(transaction("// makes k\n" + plain.replace("]}]}", "],},]}")))
        .hasToString(transaction(plain).toString());
    refusesOperation("\"add\": NaN", "'NaN' (line");
  }

  @Test
  void whatARefusalQuotesStaysText() {
    refuses("{\"x\\u001b[2J\\ncommitted\": 1}", "there is no field x\\x1b[2J\\x0acommitted");
  }

  private static void refusesOperation(String fields, String... words) {
    refuses(file(fields), words);
  }

  private static void refuses(String text, String... words) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> transaction(text))
        .extracting(Throwable::getMessage)
        .asString()
        .contains(words);
  }

  private static Operation operation(String fields) {
    Group group = transaction(file(fields)).groups().getFirst();
    return group.alternatives().getFirst().operations().getFirst();
  }

  private static String file(String fields) {
    return "{\"groups\": [{\"operations\": [{\"key\": \"k\", %s}]}]}".formatted(fields);
  }

  private static Transaction transaction(String text) {
    return TransactionFile.parse(text.replace('\'', '"')).transaction(HistoryId.ANY);
  }
}
