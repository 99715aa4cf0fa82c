package dev.ordinal.client.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every part of a transaction reaches its protobuf message. */
class TransactionCodecTest {
  private static final Key KEY = Key.of("key");
  private static final Counter COUNTER = new Counter(0, Long.MIN_VALUE, Long.MAX_VALUE);

  private static dev.ordinal.proto.store.v1.Transaction parsed(Transaction transaction) {
    try {
      var message = dev.ordinal.proto.store.v1.Transaction.parseFrom(transaction.toBytes());
      assertThat(transaction.toBytes()).as("canonical form").isEqualTo(message.toByteArray());
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void whatWasReadComesWithItsOrderIds() {
    var message =
        parsed(
            Transaction.reading(new HistoryId(-1), OrderId.NONE)
                .read(KEY)
                .read(KEY, OrderId.of(Long.MAX_VALUE))
                .read(KeyRange.from(KEY))
                .read(KeyRange.between(KEY, Key.of("z")), OrderId.of(128))
                .mode(Mode.JOURNAL)
                .label("name", "ü")
                .label("empty", "")
                .build());
    assertThat(message.getHistory()).isEqualTo(-1);
    assertThat(message.hasReadOrder()).isTrue();
    assertThat(message.getMode()).isEqualTo(dev.ordinal.proto.store.v1.Mode.JOURNAL);
    assertThat(message.getLabelsList())
        .extracting(label -> label.getName() + "=" + label.getValue())
        .containsExactly("name=ü", "empty=");
    var group = message.getGroups(0);
    assertThat(group.getReadKeysList())
        .extracting(read -> read.getAt())
        .containsExactly(0L, Long.MAX_VALUE);
    assertThat(group.getReadKeys(0).hasAt()).isFalse();
    assertThat(group.getReadRangesList())
        .extracting(read -> read.getEnd().toStringUtf8())
        .containsExactly("", "z");
  }

  @Test
  void everyGuardKeepsItsCondition() {
    var guards =
        parsed(
                Transaction.blind()
                    .require(Guard.exists(KEY))
                    .require(Guard.absent(KEY))
                    .require(Guard.valueEquals(KEY, Value.of("")))
                    .require(Guard.counterAtLeast(KEY, Long.MIN_VALUE))
                    .require(Guard.counterAtMost(KEY, -1))
                    .require(Guard.leaseAlive(7))
                    .build())
            .getGroups(0)
            .getGuardsList();
    assertThat(guards.get(0).getExists()).isTrue();
    assertThat(guards.get(1).hasExists()).isTrue();
    assertThat(guards.get(1).getExists()).isFalse();
    assertThat(guards.get(2).getValueEquals()).isEqualTo(ByteString.EMPTY);
    assertThat(guards.get(3).getCounterAtLeast()).isEqualTo(Long.MIN_VALUE);
    assertThat(guards.get(4).getCounterAtMost()).isEqualTo(-1);
    assertThat(guards.get(5).getLeaseAlive()).isEqualTo(7);
    assertThat(guards.subList(0, 5)).allMatch(guard -> guard.getKey().equals(Internals.bytes(KEY)));
  }

  @Test
  void everyOperationKeepsWhatItSays() {
    List<Operation> all =
        List.of(
            Operation.put(KEY, Value.of(new byte[100_000])),
            Operation.put(KEY, Value.of("v"), new Tenure.Leased(3)),
            Operation.put(KEY, Value.of("v"), new Tenure.Limited(1_000)).asBlind(),
            Operation.delete(KEY),
            Operation.delete(KEY).asBlind(),
            Operation.deleteRange(KeyRange.from(KEY)),
            Operation.deleteRange(KeyRange.between(KEY, Key.of("z"))).asBlind(),
            Operation.add(KEY, -1),
            new Operation.Claim(KEY, 5, 9),
            Operation.createCounter(KEY, COUNTER).asBlind(),
            Operation.setBounds(KEY, -5, 5));
    Transaction.Builder transaction = Transaction.blind().policy(Policy.atLeast(1));
    all.forEach(transaction::operation);
    var message = parsed(transaction.group(group()).build());
    assertThat(message.getPolicy()).isEqualTo(dev.ordinal.proto.store.v1.Policy.AT_LEAST);
    assertThat(message.getAtLeast()).isEqualTo(1);
    var operations = message.getGroups(0).getAlternatives(0).getOperationsList();
    assertThat(operations)
        .extracting(each -> each.getKindCase().getNumber())
        .containsExactly(2, 2, 2, 3, 3, 4, 4, 5, 8, 6, 7);
    assertThat(operations)
        .extracting(each -> each.getBlind())
        .containsExactly(false, false, true, false, true, false, true, false, false, true, false);
    assertThat(operations.get(0).getPut().getValue().size()).isEqualTo(100_000);
    assertThat(operations.get(1).getPut().getLease()).isEqualTo(3);
    assertThat(operations.get(2).getPut().getTtlMillis()).isEqualTo(1_000);
    assertThat(operations.get(6).getDeleteRange().getEnd().toStringUtf8()).isEqualTo("z");
    assertThat(operations.get(7).getAdd().getDelta()).isEqualTo(-1);
    assertThat(operations.get(8).getClaim().getLease()).isEqualTo(9);
    assertThat(operations.get(9).getCreateCounter().getHigh()).isEqualTo(Long.MAX_VALUE);
    assertThat(operations.get(10).getSetBounds().getLow()).isEqualTo(-5);
    assertThat(message.getGroups(1).getAlternativesCount()).isEqualTo(2);
  }

  @Test
  void theOperationsOfPoolsKeepWhatTheySay() {
    Amounts amounts = Amounts.of("memory", 2).and("cpu", 1);
    Demand demand = Demand.of(amounts, KEY, Key.of("other"));
    var operations =
        parsed(
                Transaction.blind()
                    .allocate(KEY, Value.of("v"), new Tenure.Leased(3), demand, demand)
                    .allocate(KEY, Value.of(""))
                    .createPool(KEY, amounts)
                    .resizePool(KEY, Amounts.NONE)
                    .closePool(KEY)
                    .openPool(KEY)
                    .build())
            .getGroups(0)
            .getAlternatives(0)
            .getOperationsList();
    var allocate = operations.get(0).getAllocate();
    assertThat(allocate.getPut().getValue().toStringUtf8()).isEqualTo("v");
    assertThat(allocate.getPut().getLease()).isEqualTo(3);
    assertThat(allocate.getDemands(1).getAmounts()).isEqualTo("cpu=1 memory=2");
    assertThat(allocate.getDemands(1).getPoolsList())
        .extracting(ByteString::toStringUtf8)
        .containsExactly("key", "other");
    assertThat(operations.get(1).getAllocate().hasPut()).isTrue();
    assertThat(operations.get(2).getCreatePool().getCapacity()).isEqualTo("cpu=1 memory=2");
    assertThat(operations.get(3).getChangePool().hasCapacity()).isTrue();
    assertThat(operations.get(4).getChangePool().getClosed()).isTrue();
    assertThat(operations.get(5).getChangePool().hasClosed()).isTrue();
    assertThat(operations.get(5).getChangePool().getClosed()).isFalse();
  }

  @Test
  void nestedLengthsAreRightWhereTheyNeedAnotherByte() {
    IntStream.of(1 << 7, 1 << 14)
        .flatMap(limit -> IntStream.rangeClosed(limit - 40, limit + 1))
        .forEach(size -> {
          Value value = Value.of("v".repeat(size));
          var operations =
              parsed(Transaction.blind().put(KEY, value).delete(KEY).build())
                  .getGroups(0)
                  .getAlternatives(0)
                  .getOperationsList();
          assertThat(operations.get(0).getPut().getValue()).isEqualTo(Internals.bytes(value));
          assertThat(operations.get(1).hasDelete()).isTrue();
        });
  }

  @Test
  void aTransactionOfGigabytesIsRefusedWithoutEncodingThem() {
    Value largest = Value.of(new byte[Value.BYTES_MAX]);
    Transaction.Builder all = Transaction.blind();
    IntStream.range(0, Transaction.OPERATIONS_MAX).forEach(i -> all.put(KEY, largest));

    assertThatThrownBy(all::build)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("at most 4194304 bytes, this one more than");
  }

  private static Group group() {
    return Group.builder()
        .alternative(new Alternative(List.of(Guard.exists(KEY)), List.of(Operation.delete(KEY))))
        .alternative(Alternative.of(Operation.add(KEY, 1)))
        .build();
  }
}
