package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.CreatePool;
import dev.ordinal.proto.store.v1.Put;
import java.util.List;

/**
 * What an operation does with pools. {@link Operation} is sealed and released, so it can get no
 * further case. Such an operation is an {@link Operation.Put}, whose {@link Value} carries this.
 */
sealed interface PoolWrite {
  /** Sets the kind of {@code operation}. {@code put} has the value and the tenure. */
  void encode(Put put, dev.ordinal.proto.store.v1.Operation.Builder operation);

  record Allocating(List<Demand> demands) implements PoolWrite {
    public Allocating {
      if (demands.size() > Demand.PER_ROW_MAX) {
        throw new IllegalArgumentException(
            "a row has at most %d demands, this one %d"
                .formatted(Demand.PER_ROW_MAX, demands.size()));
      }
    }

    @Override
    public void encode(Put put, dev.ordinal.proto.store.v1.Operation.Builder operation) {
      Allocate.Builder allocate = Allocate.newBuilder().setPut(put);
      for (Demand demand : demands) {
        var message =
            dev.ordinal.proto.store.v1.Demand.newBuilder().setAmounts(demand.amounts().toString());
        for (Key pool : demand.pools()) {
          message.addPools(pool.bytes());
        }
        allocate.addDemands(message);
      }
      operation.setAllocate(allocate);
    }
  }

  record Creating(Amounts capacity) implements PoolWrite {
    @Override
    public void encode(Put put, dev.ordinal.proto.store.v1.Operation.Builder operation) {
      requireForever(put);
      operation.setCreatePool(CreatePool.newBuilder().setCapacity(capacity.toString()));
    }
  }

  record Resizing(Amounts capacity) implements PoolWrite {
    @Override
    public void encode(Put put, dev.ordinal.proto.store.v1.Operation.Builder operation) {
      requireForever(put);
      operation.setChangePool(ChangePool.newBuilder().setCapacity(capacity.toString()));
    }
  }

  record Closing(boolean closed) implements PoolWrite {
    @Override
    public void encode(Put put, dev.ordinal.proto.store.v1.Operation.Builder operation) {
      requireForever(put);
      operation.setChangePool(ChangePool.newBuilder().setClosed(closed));
    }
  }

  private static void requireForever(Put put) {
    if (put.hasLease() || put.hasTtlMillis()) {
      throw new IllegalArgumentException(
          "a pool has no lease or time to live; give it to its rows");
    }
  }
}
