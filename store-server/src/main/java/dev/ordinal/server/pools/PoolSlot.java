package dev.ordinal.server.pools;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.PoolDefinition;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One number of a {@link PoolTable}, and the pool that it stands for, if any. */
final class PoolSlot {
  // Estimates of the heap: the slot, and a pool, each dimension and its labels without their text.
  private static final int VACANT_BYTES = 64;
  private static final int POOL_BYTES = 192;
  private static final int DIMENSION_BYTES = 32;
  private static final int LABELS_BYTES = 64;

  private static final byte[] NO_USE = {};

  private final int number;
  private Key key = Key.EMPTY;
  private @Nullable ResourcePool pool;
  private long definedAt;
  private int bytes = VACANT_BYTES;

  /** Null until it is asked for. Most states are never sent, and others go to many watches. */
  private byte @Nullable [] encodedUse;

  PoolSlot(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  /** The order ID at which its {@link #definition} changed last. */
  long definedAt() {
    return definedAt;
  }

  /** The estimated heap size. */
  int bytes() {
    return bytes;
  }

  /** The slot must be vacant, or have this key. */
  void fill(Key ownKey, ResourcePool next, long order) {
    if (pool == null || !pool.hasShapeOf(next) || !pool.status().equals(next.status())) {
      key = pool == null ? ownKey : key;
      definedAt = order;
      bytes = VACANT_BYTES + POOL_BYTES + key.length() + next.status().reserved().text().length;
      int labelBytes = next.labels().textBytes();
      bytes += labelBytes == 0 ? 0 : LABELS_BYTES + labelBytes;
      for (int i = 0; i < next.dimensions(); i++) {
        bytes += DIMENSION_BYTES + next.name(i).length();
      }
    }
    pool = next;
    encodedUse = null;
  }

  void vacate(long order) {
    key = Key.EMPTY;
    pool = null;
    definedAt = order;
    bytes = VACANT_BYTES;
    encodedUse = null;
  }

  PoolDefinition definition() {
    PoolDefinition.Builder definition = PoolDefinition.newBuilder().setNumber(number);
    if (pool != null) {
      definition.setKey(UnsafeByteOperations.unsafeWrap(key.bytes())).setClosed(pool.isClosed());
      for (int i = 0; i < pool.dimensions(); i++) {
        definition.addDimensions(pool.name(i)).addCapacities(pool.capacity(i));
        if (pool.status().isReserved()) {
          definition.addReserved(pool.status().reserved().get(pool.name(i)));
        }
      }
      if (pool.status().isName()) {
        definition.setExclusive(true);
      }
      pool.labels()
          .byName()
          .forEach((name, value) -> definition.addLabelsBuilder().setName(name).setValue(value));
    }
    return definition.build();
  }

  /** Its part of the packed field {@code PoolUpdate.uses}. The caller must not change it. */
  byte[] encodedUse() {
    if (encodedUse == null) {
      encodedUse = pool == null ? NO_USE : encode(pool);
    }
    return encodedUse;
  }

  private byte[] encode(ResourcePool state) {
    int size =
        CodedOutputStream.computeUInt32SizeNoTag(number)
            + CodedOutputStream.computeUInt64SizeNoTag(state.allocations());
    for (int i = 0; i < state.dimensions(); i++) {
      size += CodedOutputStream.computeUInt64SizeNoTag(state.used(i));
    }
    byte[] encoded = new byte[size];
    CodedOutputStream out = CodedOutputStream.newInstance(encoded);
    try {
      out.writeUInt32NoTag(number);
      out.writeUInt64NoTag(state.allocations());
      for (int i = 0; i < state.dimensions(); i++) {
        out.writeUInt64NoTag(state.used(i));
      }
    } catch (IOException e) {
      throw new IllegalStateException("the array has the computed size", e);
    }
    return encoded;
  }
}
