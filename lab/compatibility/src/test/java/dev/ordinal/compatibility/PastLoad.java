package dev.ordinal.compatibility;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Condition;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Step;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Random transactions on a few small pools and counters, so that many are refused. A log of them
 * holds the verdicts of its release: a replay that decides one differently gets another digest. A
 * release rejects the operations that it lacks.
 */
final class PastLoad {
  private static final int TRANSACTIONS = 1_500;
  private static final int POOLS = 4;
  private static final KeyRange NODES = KeyRange.prefix("node/");

  private final OrdinalClient client;
  private final Random random;
  private final Lease lease;
  private final Map<String, Integer> outcomes = new TreeMap<>();

  PastLoad(OrdinalClient client, long seed) {
    this.client = client;
    this.random = new Random(seed);
    this.lease = client.leaseFor(Duration.ofDays(1));
  }

  /** Returns the number of each kind of outcome. */
  Map<String, Integer> run() {
    deleteManyKeys();
    for (int count = 0; count < TRANSACTIONS; count++) {
      if (count % 20 == 0) {
        count(client.evaluate(conditional()).outcome());
      }
      Transaction.Builder transaction = Transaction.blind().policy(Policy.incremental());
      Stream.generate(this::group).limit(random.nextInt(1, 3)).forEach(transaction::group);
      count(client.commit(transaction.build()));
    }
    endWithEveryKindOfAllocation();
    return outcomes;
  }

  private void count(Outcome outcome) {
    outcomes.merge(outcome.getClass().getSimpleName(), 1, Integer::sum);
  }

  private void commit(Operation operation) {
    count(client.commit(Transaction.blind().operation(operation).build()));
  }

  /** The largest deletion differs between feature levels. */
  private void deleteManyKeys() {
    List<String> halves = List.of("many/a", "many/b");
    for (String half : halves) {
      Transaction.Builder puts = Transaction.blind();
      for (int number = 0; number < 2_100; number++) {
        puts.put(Key.of(half + number), Value.of(""));
      }
      count(client.commit(puts.build()));
    }
    commit(Operation.deleteRange(KeyRange.prefix("many/")));
    halves.forEach(half -> commit(Operation.deleteRange(KeyRange.prefix(half))));
  }

  private void endWithEveryKindOfAllocation() {
    Key pool = Key.of("last/pool");
    Demand five = Demand.of(Amounts.of("cpu", 5), pool);
    commit(Operation.createPool(pool, Amounts.of("cpu", 8)));
    commit(Operation.allocate(Key.of("last/task"), Value.of(""), five));
    commit(Operation.allocate(Key.of("last/forced"), Value.of(""), five.forced()));
    Tenure leased = Tenure.leased(lease);
    commit(Operation.allocate(Key.of("last/waits"), Value.of(""), leased, five.reserving()));
    Demand name = Demand.exclusive(List.of(Key.of("last/name")));
    commit(Operation.allocate(Key.of("last/owner"), Value.of(""), name));
  }

  private ConditionalTransaction conditional() {
    Key row = any("row/", 4);
    return ConditionalTransaction.of(
        Step.when(Condition.on(row).value(Condition.Comparison.LESS, Value.of("5")))
            .then(Step.put(row, value()))
            .otherwise(Step.put(any("row/", 4), value())));
  }

  private Group group() {
    Group.Builder group = Group.builder();
    for (int left = random.nextInt(1, 3); left > 0; left--) {
      List<Operation> operations =
          Stream.generate(this::operation).limit(random.nextInt(8) == 0 ? 3 : 1).toList();
      group.alternative(new Alternative(List.of(), operations));
    }
    return group.build();
  }

  private Operation operation() {
    Key task = any("task/", 10);
    Key counter = any("counter/", 2);
    return switch (random.nextInt(24)) {
      case 0, 1 -> Operation.put(any("row/", 4), value(), tenure());
      case 2 -> Operation.createCounter(counter, new Counter(5, 0, 10));
      case 3 -> Operation.add(counter, random.nextInt(-4, 5));
      case 4 -> Operation.claim(counter, random.nextInt(-2, 3), lease);
      case 5, 6, 7 -> Operation.delete(task);
      case 8 -> Operation.put(task, value(), tenure());
      case 9 -> Operation.reallocate(task, demand());
      case 10 -> random.nextBoolean() ? Operation.update(task, value()) : move(task);
      case 11, 12, 13 -> changeOfPool(any("node/", POOLS));
      default -> Operation.allocate(task, value(), tenure(), demand());
    };
  }

  private Operation move(Key task) {
    return Operation.reallocate(task, NODES, Demand.of(amounts(), any("node/", POOLS)));
  }

  private Operation changeOfPool(Key pool) {
    return switch (random.nextInt(10)) {
      case 0 -> Operation.closePool(pool);
      case 1, 2 -> Operation.openPool(pool);
      case 3 -> Operation.resizePool(pool, Amounts.of("cpu", random.nextInt(2, 9)));
      case 4 -> Operation.setCapacity(pool, "cpu", random.nextInt(2, 9));
      case 5 -> Operation.deleteHolders(pool, KeyRange.prefix("task/"));
      case 6 -> Operation.delete(pool);
      default -> Operation.createPool(pool, Amounts.of("cpu", 6));
    };
  }

  private Demand demand() {
    int first = random.nextInt(POOLS);
    Demand plain =
        Demand.of(amounts(), Key.of("node/" + first), Key.of("node/" + (first + 1) % POOLS));
    return switch (random.nextInt(20)) {
      case 0 -> plain.forced();
      case 1 -> plain.distinct(2);
      case 2 -> plain.reserving();
      case 3 -> Demand.exclusive(List.of(any("port/", 2)));
      default -> plain;
    };
  }

  private Tenure tenure() {
    return switch (random.nextInt(3)) {
      case 0 -> Tenure.leased(lease);
      case 1 -> Tenure.limited(Duration.ofDays(1));
      default -> Tenure.forever();
    };
  }

  private Amounts amounts() {
    return Amounts.of("cpu", random.nextInt(1, 6));
  }

  private Value value() {
    return Value.of(Integer.toString(random.nextInt(10)));
  }

  private Key any(String prefix, int count) {
    return Key.of(prefix + random.nextInt(count));
  }
}
