package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Counter;
import java.util.ArrayList;
import java.util.List;

/** Converts rows to their messages, for readers, subscribers and backups, and back. */
public final class RowCodec {
  private RowCodec() {}

  /** The whole row, for a backup. The version must not be a tombstone. */
  public static dev.ordinal.proto.store.v1.Row toMessage(Row row) {
    return toMessage(row, false, 0);
  }

  /**
   * The row for a client.
   *
   * @param keyOnly omits a value or a counter
   * @param deadlineMillis in wall-clock time; 0 for none
   */
  public static dev.ordinal.proto.store.v1.Row toMessage(
      Row row, boolean keyOnly, long deadlineMillis) {
    Version version = row.version();
    var message =
        dev.ordinal.proto.store.v1.Row.newBuilder()
            .setKey(wrap(row.key().bytes()))
            .setModifiedAt(version.order())
            .setCreatedAt(version.age().createdAt())
            .setWrites(version.age().writes());
    if (version.lease() != Version.NO_LEASE) {
      message.setLease(version.lease());
    }
    if (deadlineMillis != 0) {
      message.setDeadlineMillis(deadlineMillis);
    }
    for (Allocation each : version.state().allocations()) {
      var held = message.addAllocationsBuilder().setPool(wrap(each.pool().bytes()));
      held.setAmountsBytes(wrap(each.amounts().text()));
      if (each.kind() != Allocation.Kind.ORDINARY) {
        held.setKindValue(each.kind().number());
      }
    }
    switch (version.state()) {
      case KeyState.Stored _, KeyState.Counter _ when keyOnly -> {}
      case KeyState.Stored(Value value, _) -> message.setValue(wrap(value.bytes()));
      case KeyState.Counter(long value, Bounds bounds) ->
          message.setCounter(
              Counter.newBuilder().setValue(value).setLow(bounds.low()).setHigh(bounds.high()));
      case KeyState.Pool(ResourcePool pool) -> message.setValue(wrap(pool.text())).setIsPool(true);
      case KeyState.Deleted() -> throw new IllegalArgumentException(row.key() + " is deleted");
    }
    return message.build();
  }

  static Row fromMessage(dev.ordinal.proto.store.v1.Row message) {
    KeyState state =
        switch (message.getStateCase()) {
          case VALUE ->
              state(message.getValue(), message.getIsPool(), message.getAllocationsList());
          case COUNTER -> state(message.getCounter());
          case STATE_NOT_SET -> throw new IllegalArgumentException("a row has no state");
        };
    KeyAge age = new KeyAge(message.getCreatedAt(), message.getWrites());
    return new Row(
        Key.wrap(message.getKey().toByteArray()),
        new Version(message.getModifiedAt(), state, age, message.getLease()));
  }

  static KeyState state(
      ByteString value, boolean isPool, List<dev.ordinal.proto.store.v1.Allocation> messages) {
    if (isPool) {
      return new KeyState.Pool(ResourcePool.parse(value.toByteArray()));
    }
    List<Allocation> allocations = new ArrayList<>(messages.size());
    for (var each : messages) {
      allocations.add(
          new Allocation(
              Key.wrap(each.getPool().toByteArray()),
              Amounts.of(each.getAmounts()),
              Allocation.Kind.valueOf(each.getKind().name())));
    }
    return new KeyState.Stored(Value.wrap(value.toByteArray()), allocations);
  }

  static KeyState state(Counter counter) {
    return new KeyState.Counter(
        counter.getValue(), new Bounds(counter.getLow(), counter.getHigh()));
  }

  private static ByteString wrap(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }
}
