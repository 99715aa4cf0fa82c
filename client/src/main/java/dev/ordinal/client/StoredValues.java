package dev.ordinal.client;

import dev.ordinal.common.Internal;
import java.util.List;

/** Makes values as a read returns them, for programs that take rows from a backup or a file. */
@Internal
public final class StoredValues {
  private StoredValues() {}

  /** The row of a pool; {@code text} is what the store wrote. */
  public static Value pool(String text) {
    return Value.of(Utf8.of(text), true, List.of());
  }

  /** The row of a pool. */
  public static Value pool(Amounts capacity, Amounts used, long allocations, boolean closed) {
    return pool(PoolText.write(capacity, used, allocations, closed));
  }

  /** The bytes of {@code value}, in a row with exactly these allocations. */
  public static Value holding(Value value, List<Allocation> allocations) {
    return Value.of(value.bytes(), false, allocations.stream().map(StoredValues::message).toList());
  }

  private static dev.ordinal.proto.store.v1.Allocation message(Allocation allocation) {
    return dev.ordinal.proto.store.v1.Allocation.newBuilder()
        .setPool(allocation.pool().bytes())
        .setAmounts(allocation.amounts().toString())
        .build();
  }
}
