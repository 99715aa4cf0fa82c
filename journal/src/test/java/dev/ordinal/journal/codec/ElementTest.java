package dev.ordinal.journal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Valid elements, whose number alone decides. Commands lie inside a larger array, as in a slot. */
final class ElementTest {
  private static final Key KEY = Key.of("k");
  private static final Operation DELETE = new Operation.Delete(KEY, true);
  private static final Alternative NOTHING = new Alternative(List.of(), List.of());
  private static final Amounts ONE = Amounts.of("cpu=1");
  private static final int PADDING = 7;

  @ParameterizedTest
  @EnumSource
  void theLimitIsAllowedAndOneMoreIsNot(Element kind) {
    Command most = new Command.Submit(with(kind, kind.limit()));
    Command tooMany = new Command.Submit(with(kind, kind.limit() + 1));

    assertThat(decodedInPlace(most).equals(most)).isTrue();
    assertThat(decodedInPlace(tooMany))
        .isEqualTo(
            new Command.Malformed(
                new Limits.Breach(kind.in().what(), kind.limit() + 1L, kind.limit())));
  }

  private static Command decodedInPlace(Command command) {
    byte[] encoded = CommandEncoder.encode(command);
    byte[] padded = new byte[encoded.length + 2 * PADDING];
    Arrays.fill(padded, (byte) 10);
    System.arraycopy(encoded, 0, padded, PADDING, encoded.length);
    return CommandCodec.decode(padded, PADDING, PADDING + encoded.length);
  }

  private static Transaction with(Element kind, int count) {
    List<Alternative> one = List.of(NOTHING);
    return switch (kind) {
      case GROUP -> of(Collections.nCopies(count, Group.of()), List.of());
      case LABEL -> of(List.of(Group.of()), Collections.nCopies(count, new Label("a", "b")));
      case READ_KEY ->
          of(new Group(Collections.nCopies(count, new ReadKey(KEY, 1)), List.of(), List.of(), one));
      case RANGE -> {
        ReadRange range = new ReadRange(KeyRange.under(KEY), 1);
        yield of(new Group(List.of(), Collections.nCopies(count, range), List.of(), one));
      }
      case GUARD -> {
        List<Guard> guards = Collections.nCopies(count - 1, new Guard.Exists(KEY));
        Alternative guarded = new Alternative(List.of(new Guard.Exists(KEY)), List.of());
        yield of(new Group(List.of(), List.of(), guards, List.of(guarded)));
      }
      case ALTERNATIVE ->
          of(new Group(List.of(), List.of(), List.of(), Collections.nCopies(count, NOTHING)));
      case OPERATION -> Transaction.blind(Collections.nCopies(count, DELETE));
      case STEP -> Transaction.conditional(Collections.nCopies(count, DELETE));
      case CONDITION -> Transaction.conditional(List.of(branchOf(count)));
      case DEMAND -> Transaction.blind(putsWithDemands(count));
      case CANDIDATE ->
          Transaction.blind(
              List.of(put(List.of(new Demand(ONE, Collections.nCopies(count, KEY))))));
      case POOL_LABEL -> {
        var changes = Collections.nCopies(count, new Operation.LabelPool.Change("a", null));
        yield Transaction.blind(List.of(new Operation.LabelPool(KEY, changes)));
      }
    };
  }

  private static Step branchOf(int conditions) {
    Condition condition =
        new Condition(
            new Condition.OneKey(KEY),
            Condition.Comparison.EQUAL,
            new Condition.Content(Value.of("v")));
    return new Step.Branch(Collections.nCopies(conditions, condition), List.of(), List.of());
  }

  /** The last put has the demands that are left over, so the operations stay within their limit. */
  private static List<Operation> putsWithDemands(int count) {
    Demand demand = new Demand(ONE, List.of(KEY));
    int each = 4;
    List<Operation> puts =
        new ArrayList<>(
            Collections.nCopies(count / each - 1, put(Collections.nCopies(each, demand))));
    puts.add(put(Collections.nCopies(each + count % each, demand)));
    return puts;
  }

  private static Operation put(List<Demand> demands) {
    return new Operation.Put(KEY, Value.of("v"), true, Tenure.FOREVER, demands);
  }

  private static Transaction of(Group group) {
    return of(List.of(group), List.of());
  }

  private static Transaction of(List<Group> groups, List<Label> labels) {
    return new Transaction(Origin.NONE, new Snapshot(1, 1), Mode.KEYS, Policy.ALL, groups, labels);
  }
}
