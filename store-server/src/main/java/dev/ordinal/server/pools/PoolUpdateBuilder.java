package dev.ordinal.server.pools;

import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.proto.store.v1.PoolUpdate;
import java.util.Arrays;

/**
 * Builds one {@code PoolUpdate}. The slots have encoded their uses already, so these are joined and
 * given as an unknown field, which protobuf writes unchanged.
 */
final class PoolUpdateBuilder {
  private final PoolUpdate.Builder update = PoolUpdate.newBuilder();
  private byte[] uses = new byte[1 << 10];
  private int length;

  /** Adds a slot of which the watch knows nothing. */
  void addDefined(PoolSlot slot) {
    update.addDefinitions(slot.definition());
    addUse(slot);
  }

  /** Adds a slot that the watch knows as it was at the order ID {@code known}, or later. */
  void addChanged(PoolSlot slot, long known) {
    if (slot.definedAt() > known) {
      addDefined(slot);
    } else {
      addUse(slot);
    }
  }

  private void addUse(PoolSlot slot) {
    byte[] use = slot.encodedUse();
    if (length + use.length > uses.length) {
      uses = Arrays.copyOf(uses, 2 * (length + use.length));
    }
    System.arraycopy(use, 0, uses, length, use.length);
    length += use.length;
  }

  /** An update that leaves the first state incomplete. */
  PoolUpdate page() {
    UnknownFieldSet.Field packed =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(UnsafeByteOperations.unsafeWrap(uses, 0, length))
            .build();
    return update
        .setUnknownFields(
            UnknownFieldSet.newBuilder().addField(PoolUpdate.USES_FIELD_NUMBER, packed).build())
        .build();
  }

  /** An update after which the watch has the state at {@code order}. */
  PoolUpdate completeAt(long order) {
    update.setOrder(order);
    return page();
  }
}
