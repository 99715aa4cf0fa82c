package dev.ordinal.chaos.ageing;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What clients do to an ageing store. Their live data soon stops growing, so all later growth is
 * the store's.
 */
final class AgeingClients {
  private static final int SMALL_BYTES = 200;
  private static final int LARGE_BYTES = 24_000;
  private static final long TTL_MILLIS = 600_000;

  /** One client in this many ends without closing its session and its lease. */
  private static final int CRASHES = 20;

  private static final Amounts ONE_ROW = Amounts.of("rows=1");

  /** Locks and tokens allocate of it. Only those of the last few visits are alive. */
  private static final Key VISITORS = Key.of("pool/visitors");

  private static final int VISITOR_ROWS_MAX = 64;

  private final Life.Traffic traffic;
  private final SplittableRandom random;
  private long smallWrites;
  private long largeWrites;

  AgeingClients(Life.Traffic traffic, long seed) {
    this.traffic = traffic;
    this.random = new SplittableRandom(seed);
  }

  /**
   * The pools have capacity only for the live rows, so a leak soon makes the store refuse a write.
   */
  void createPools(AgedReplica replica) {
    var _ =
        replica.decide(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
    List<Operation> pools =
        List.of(
            pool(VISITORS, VISITOR_ROWS_MAX),
            pool(poolOfQueue("small"), traffic.keys() / 2),
            pool(poolOfQueue("large"), traffic.keys() / 20));
    var _ =
        require(
            Outcome.Committed.class, replica.decide(new Command.Submit(Transaction.blind(pools))));
  }

  private static Operation pool(Key key, int rows) {
    return new Operation.CreatePool(key, Amounts.of("rows=" + rows), true);
  }

  private static Key poolOfQueue(String kind) {
    return Key.of("pool/" + kind);
  }

  /** One client opens a session, takes a lease, writes, and leaves. */
  void visit(AgedReplica replica) {
    Command open = new Command.OpenSession(TTL_MILLIS, "ageing", random.nextLong());
    long session = require(Outcome.SessionOpened.class, replica.decide(open)).session();
    long lease = random.nextLong(1, Long.MAX_VALUE);
    var _ =
        require(
            Outcome.LeaseGranted.class, replica.decide(new Command.GrantLease(lease, TTL_MILLIS)));
    List<Command> commands = new ArrayList<>();
    for (Group group : writes(lease)) {
      Origin origin = new Origin(session, commands.size() + 1, 0);
      commands.add(
          new Command.Submit(
              new Transaction(origin, null, Mode.KEYS, Policy.ALL, List.of(group), List.of())));
    }
    for (Outcome outcome : replica.decideAll(commands)) {
      var _ = require(Outcome.Committed.class, outcome);
    }
    if (random.nextInt(CRASHES) != 0) {
      var _ =
          replica.decideAll(
              List.of(new Command.RevokeLease(lease), new Command.CloseSession(session)));
    }
  }

  private List<Group> writes(long lease) {
    List<Group> writes = new ArrayList<>();
    writes.add(
        Group.of(allocate(key("lock", lease), SMALL_BYTES, new Tenure.Leased(lease), VISITORS)));
    writes.add(
        Group.of(
            allocate(key("token", lease), SMALL_BYTES, new Tenure.Limited(TTL_MILLIS), VISITORS)));
    for (int i = 0; i < traffic.smallWrites(); i++) {
      writes.add(write("small", smallWrites++, traffic.keys() / 2, SMALL_BYTES));
    }
    for (int i = 0; i < traffic.largeWrites(); i++) {
      writes.add(write("large", largeWrites++, traffic.keys() / 20, LARGE_BYTES));
    }
    return writes;
  }

  /** In turn overwrites one of {@code keys} keys, and moves a queue of as many keys on. */
  private Group write(String kind, long count, int keys, int bytes) {
    if (count % 2 == 0) {
      return Group.of(
          new Operation.Put(key(kind + "/setting", random.nextInt(keys)), value(bytes), true));
    }
    long oldest = count / 2;
    return Group.of(
        new Operation.Delete(key(kind + "/queue", oldest), true),
        allocate(key(kind + "/queue", oldest + keys), bytes, Tenure.FOREVER, poolOfQueue(kind)));
  }

  private Operation allocate(Key key, int bytes, Tenure tenure, Key pool) {
    return new Operation.Put(
        key, value(bytes), true, tenure, List.of(new Demand(ONE_ROW, List.of(pool))));
  }

  /** The value is random, so that compression hides nothing. */
  private Value value(int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return Value.wrap(value);
  }

  private static Key key(String folder, long number) {
    return Key.of("%s/%016x".formatted(folder, number));
  }

  private static <T extends Outcome> T require(Class<T> expected, Outcome outcome) {
    if (!expected.isInstance(outcome)) {
      throw new IllegalStateException(
          "a client expected %s, and got %s".formatted(expected.getSimpleName(), outcome));
    }
    return expected.cast(outcome);
  }
}
