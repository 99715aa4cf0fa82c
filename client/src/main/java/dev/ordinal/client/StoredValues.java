package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.common.Internal;
import dev.ordinal.proto.store.v1.Allocation.Kind;
import java.util.List;

/** Makes values as a read returns them, for programs that take rows from a backup or a file. */
@Internal
public final class StoredValues {
  private StoredValues() {}

  /** The row of a pool; {@code text} is what the store wrote. */
  public static Value pool(String text) {
    return Value.of(Utf8.of(text), true, List.of());
  }

  /** The row of a pool. {@code used} includes {@code reserved}. */
  public static Value pool(
      Amounts capacity, Amounts used, Amounts reserved, long allocations, boolean closed) {
    return pool(PoolText.write(capacity, used, reserved, allocations, closed));
  }

  /** The row of an exclusive name. */
  public static Value name() {
    return pool("allocations=1 exclusive closed");
  }

  /** The value of a row or an effect of the wire contract. */
  public static Value of(
      ByteString bytes, boolean isPool, List<dev.ordinal.proto.store.v1.Allocation> allocations) {
    return Value.of(bytes, isPool, allocations);
  }

  /** The bytes of {@code value}, in a row whose {@link Row#demands} are exactly {@code held}. */
  public static Value holding(Value value, List<AllocationRequest> held) {
    return Value.of(value.bytes(), false, held.stream().map(StoredValues::message).toList());
  }

  private static dev.ordinal.proto.store.v1.Allocation message(AllocationRequest held) {
    var message = dev.ordinal.proto.store.v1.Allocation.newBuilder();
    if (held.isReserving() || held.isExclusive()) {
      message.setKind(held.isReserving() ? Kind.RESERVATION : Kind.NAME);
    }
    return message
        .setPool(held.pools().get(0).bytes())
        .setAmounts(held.amounts().toString())
        .build();
  }
}
