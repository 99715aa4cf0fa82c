package dev.ordinal.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.server.quota.MemberDisk;
import dev.ordinal.server.quota.StoreDisks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WriteGateTest {
  private static final Key KEY = Key.of("task");
  private static final int COMMAND_BYTES = 32;
  private static final long DISK_BYTES = 32 << 20;

  private final StoreDisks disks =
      new StoreDisks(
          Map.of(1, new MemberDisk(DISK_BYTES, DISK_BYTES, 0, 0, 0, 0, false)),
          Map.of(),
          Set.of(1));

  @Test
  void aPlacementAndAResizeCountTheRowOfTheirPool() {
    Demand demand = new Demand(Amounts.of("cpu=1"), List.of(Key.of("node")));
    long room = gate().space().room().forWrites();

    long placements =
        admitted(new Operation.Put(KEY, Value.of(""), true, Tenure.FOREVER, List.of(demand)));
    long resizes = admitted(new Operation.ChangePool(KEY, null, true, true));
    long puts = admitted(new Operation.Put(KEY, Value.of(""), true));

    assertThat(placements).isPositive().isLessThan(room >> 10);
    assertThat(resizes).isPositive().isLessThan(gate().space().room().forPoolChanges() >> 10);
    assertThat(puts).isGreaterThan(room >> 8);
  }

  @Test
  void aKeptValueCountsByItsSize() {
    long room = gate().space().room().forWrites();

    for (Transaction keeping :
        List.of(
            Transaction.blind(List.of(new Operation.Extend(KEY, 1_000, true))),
            Transaction.conditional(List.of(new Step.Update(KEY, null, Tenure.FOREVER))))) {
      assertThat(admitted(keeping, rowOf(16))).isGreaterThan(room >> 8);
      assertThat(admitted(keeping, rowOf(1 << 16))).isBetween(room >> 17, (room >> 16) + 1);
    }
  }

  private static VersionHeader rowOf(int valueBytes) {
    return new VersionHeader(1, KeyAge.UNKNOWN, Version.NO_LEASE, valueBytes, List.of());
  }

  @Test
  void whatMovesHaveWrittenCountsBeforeTheDisksReportIt() {
    Head first = Head.initial(1, Horizon.Limits.SMALL);
    AtomicReference<Head> head = new AtomicReference<>(first);
    WriteGate gate = new WriteGate(disks, head::get);
    Transaction move = Transaction.blind(List.of(new Operation.Reallocate(KEY, List.of(), true)));
    Transaction clear =
        Transaction.blind(List.of(new Operation.DeleteHolders(KEY, KeyRange.EVERYTHING)));
    assertThat(gate.admit(move, COMMAND_BYTES, _ -> null)).isEqualTo(WriteGate.Entry.ADMITTED);

    head.set(
        new Head(
            first.history(),
            first.slot(),
            new Head.OrderTip(1, 0, first.order().digest(), DISK_BYTES),
            first.horizon(),
            first.clock(),
            first.leasesMade(),
            first.sessionsOpened(),
            first.retention(),
            first.settings(),
            first.times()));

    assertThat(gate.admit(move, COMMAND_BYTES, _ -> null)).isEqualTo(WriteGate.Entry.DELAYED);
    assertThat(gate.admit(clear, COMMAND_BYTES, _ -> null)).isEqualTo(WriteGate.Entry.ADMITTED);
  }

  @Test
  void aFullStoreTakesChangesOfPoolsThatAddNoKeyOrValue() {
    Demand plain = new Demand(Amounts.of("cpu=1"), List.of(Key.of("node")));
    Demand name = new Demand(Amounts.NONE, List.of(Key.of("port")), Demand.Kind.EXCLUSIVE, 1);
    Key other = Key.of("other");

    assertThat(
            Stream.of(
                new Operation.ChangePool(other, null, true, true),
                new Operation.SetCapacity(other, "cpu", 0),
                new Operation.Reallocate(KEY, List.of(plain), true),
                new Operation.Put(KEY, Value.of("done"), true, Tenure.FOREVER, List.of())))
        .allSatisfy(each -> assertThat(inFullStore(each, 0)).isEqualTo(WriteGate.Entry.ADMITTED));
    assertThat(
            Stream.of(
                new Operation.CreatePool(other, Amounts.NONE, true),
                new Operation.LabelPool(other, List.of(new Operation.LabelPool.Change("a", "b"))),
                new Operation.Reallocate(KEY, List.of(name), true),
                new Operation.Put(KEY, Value.of("done"), true),
                new Operation.Put(KEY, Value.of("a longer value"), true, Tenure.FOREVER, List.of()),
                new Operation.Put(other, Value.of(""), true, Tenure.FOREVER, List.of(plain))))
        .allSatisfy(each -> assertThat(inFullStore(each, 0)).isEqualTo(WriteGate.Entry.STORE_FULL));
  }

  @Test
  void changesOfPoolsLeaveTheSpaceThatDeletesNeed() {
    long used = 8 << 20;

    assertThat(inFullStore(new Operation.Reallocate(KEY, List.of(), true), used))
        .isEqualTo(WriteGate.Entry.STORE_FULL);
    assertThat(inFullStore(new Operation.Delete(KEY, true), used))
        .isEqualTo(WriteGate.Entry.ADMITTED);
  }

  /** The disk is {@code moreBytes} beyond the point at which the store became full. */
  private static WriteGate.Entry inFullStore(Operation operation, long moreBytes) {
    long state = (8 << 20) + moreBytes;
    MemberDisk disk = new MemberDisk(DISK_BYTES, DISK_BYTES - state, state, 0, 0, 0, false);
    Head head = Head.initial(1, Horizon.Limits.SMALL);
    VersionHeader task = VersionHeader.of(new Version(1, new KeyState.Stored(Value.of("running"))));
    return new WriteGate(new StoreDisks(Map.of(1, disk), Map.of(), Set.of(1)), () -> head)
        .admit(
            Transaction.blind(List.of(operation)),
            COMMAND_BYTES,
            key -> key.equals(KEY) ? task : null);
  }

  private WriteGate gate() {
    Head head = Head.initial(1, Horizon.Limits.SMALL);
    return new WriteGate(disks, () -> head);
  }

  /** How often a new gate admits it before the disks are measured again. */
  private long admitted(Operation operation) {
    return admitted(Transaction.blind(List.of(operation)), null);
  }

  private long admitted(Transaction transaction, @Nullable VersionHeader row) {
    WriteGate gate = gate();
    return Stream.generate(() -> gate.admit(transaction, COMMAND_BYTES, _ -> row))
        .limit(DISK_BYTES / COMMAND_BYTES)
        .takeWhile(WriteGate.Entry.ADMITTED::equals)
        .count();
  }
}
