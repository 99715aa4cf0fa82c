package dev.ordinal.client;

import static dev.ordinal.proto.store.v1.Demand.AMOUNTS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.DISTINCT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.EXCLUSIVE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.FORCED_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.POOLS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.RESERVING_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.ADD_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.ALLOCATE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.BLIND_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CHANGE_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CLAIM_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CREATE_COUNTER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CREATE_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.DELETE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.DELETE_HOLDERS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.DELETE_RANGE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.PUT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.REALLOCATE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.SET_BOUNDS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.SET_CAPACITY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.UPDATE_VALUE_FIELD_NUMBER;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.proto.store.v1.Add;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CreateCounter;
import dev.ordinal.proto.store.v1.CreatePool;
import dev.ordinal.proto.store.v1.DeleteHolders;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.PoolRange;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.Reallocate;
import dev.ordinal.proto.store.v1.SetBounds;
import dev.ordinal.proto.store.v1.SetCapacity;
import dev.ordinal.proto.store.v1.UpdateValue;
import java.util.List;

/** Encodes an operation, for {@link TransactionCodec} and for a {@link Step}. */
final class OperationCodec {
  private OperationCodec() {}

  static dev.ordinal.proto.store.v1.Operation message(Operation operation) {
    WireWriter out = new WireWriter();
    write(out, operation);
    try {
      return dev.ordinal.proto.store.v1.Operation.parseFrom(out.finish());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("this client has encoded " + operation, e);
    }
  }

  /** Writes the fields of the message {@code Operation}. */
  static void write(WireWriter out, Operation operation) {
    out.key(KEY_FIELD_NUMBER, operation.key());
    boolean blind = false;
    if (operation instanceof Operation.Put put) {
      blind = put.blind();
      writePut(out, put);
    } else if (operation instanceof Operation.Delete delete) {
      blind = delete.blind();
      out.header(DELETE_FIELD_NUMBER, 0);
    } else if (operation instanceof Operation.DeleteRange delete) {
      blind = delete.blind();
      int begun = out.begin(DELETE_RANGE_FIELD_NUMBER);
      if (delete.range().end() != null) {
        out.key(DeleteRange.END_FIELD_NUMBER, delete.range().end());
      }
      out.end(begun);
    } else if (operation instanceof Operation.Add add) {
      int begun = out.begin(ADD_FIELD_NUMBER);
      out.signed(Add.DELTA_FIELD_NUMBER, add.delta());
      out.end(begun);
    } else if (operation instanceof Operation.Claim claim) {
      int begun = out.begin(CLAIM_FIELD_NUMBER);
      out.signed(Claim.DELTA_FIELD_NUMBER, claim.delta());
      out.unsigned(Claim.LEASE_FIELD_NUMBER, claim.lease());
      out.end(begun);
    } else if (operation instanceof Operation.CreateCounter create) {
      blind = create.blind();
      int begun = out.begin(CREATE_COUNTER_FIELD_NUMBER);
      out.signed(CreateCounter.INITIAL_FIELD_NUMBER, create.counter().value());
      out.signed(CreateCounter.LOW_FIELD_NUMBER, create.counter().low());
      out.signed(CreateCounter.HIGH_FIELD_NUMBER, create.counter().high());
      out.end(begun);
    } else if (operation instanceof Operation.SetBounds bounds) {
      blind = bounds.blind();
      int begun = out.begin(SET_BOUNDS_FIELD_NUMBER);
      out.signed(SetBounds.LOW_FIELD_NUMBER, bounds.low());
      out.signed(SetBounds.HIGH_FIELD_NUMBER, bounds.high());
      out.end(begun);
    }
    if (blind) {
      out.bool(BLIND_FIELD_NUMBER, true);
    }
  }

  private static void writePut(WireWriter out, Operation.Put put) {
    PutVariant variant = put.value().variant();
    if (variant == null) {
      writeValue(out, PUT_FIELD_NUMBER, put);
    } else if (variant instanceof PutVariant.Allocate allocate) {
      int begun = out.begin(ALLOCATE_FIELD_NUMBER);
      writeValue(out, Allocate.PUT_FIELD_NUMBER, put);
      writeDemands(out, Allocate.DEMANDS_FIELD_NUMBER, allocate.demands());
      out.end(begun);
    } else if (!(put.tenure() instanceof Tenure.Forever)) {
      throw new IllegalArgumentException(
          put + " takes no lease or time to live; give it to a put or an allocate");
    } else if (variant instanceof PutVariant.Reallocate reallocate) {
      writeMove(out, reallocate);
    } else if (variant instanceof PutVariant.Update) {
      int begun = out.begin(UPDATE_VALUE_FIELD_NUMBER);
      out.bytes(UpdateValue.VALUE_FIELD_NUMBER, put.value().bytes());
      out.end(begun);
    } else {
      writeOnPool(out, variant);
    }
  }

  private static void writeMove(WireWriter out, PutVariant.Reallocate move) {
    int begun = out.begin(REALLOCATE_FIELD_NUMBER);
    writeDemands(out, Reallocate.DEMANDS_FIELD_NUMBER, move.demands());
    KeyRange pools = move.pools();
    if (pools != null) {
      int range = out.begin(Reallocate.REPLACED_FIELD_NUMBER);
      out.key(PoolRange.START_FIELD_NUMBER, pools.start());
      if (pools.end() != null) {
        out.key(PoolRange.END_FIELD_NUMBER, pools.end());
      }
      out.end(range);
    }
    out.end(begun);
  }

  private static void writeValue(WireWriter out, int field, Operation.Put put) {
    int begun = out.begin(field);
    out.bytes(Put.VALUE_FIELD_NUMBER, put.value().bytes());
    if (put.tenure() instanceof Tenure.Leased leased) {
      out.unsigned(Put.LEASE_FIELD_NUMBER, leased.lease());
    } else if (put.tenure() instanceof Tenure.Limited limited) {
      out.unsigned(Put.TTL_MILLIS_FIELD_NUMBER, limited.ttlMillis());
    }
    out.end(begun);
  }

  /** Leaves out options that have their default, because older stores refuse unknown fields. */
  private static void writeDemands(WireWriter out, int field, List<AllocationRequest> demands) {
    for (AllocationRequest demand : demands) {
      int begun = out.begin(field);
      out.string(AMOUNTS_FIELD_NUMBER, demand.amounts().toString());
      for (Key pool : demand.pools()) {
        out.key(POOLS_FIELD_NUMBER, pool);
      }
      if (demand.isForced()) {
        out.bool(FORCED_FIELD_NUMBER, true);
      }
      if (demand.count() != 1) {
        out.unsigned(DISTINCT_FIELD_NUMBER, demand.count());
      }
      if (demand.isReserving()) {
        out.bool(RESERVING_FIELD_NUMBER, true);
      }
      if (demand.isExclusive()) {
        out.bool(EXCLUSIVE_FIELD_NUMBER, true);
      }
      out.end(begun);
    }
  }

  @SuppressWarnings("IfChainToSwitch") // Java 17 has no patterns in a switch.
  private static void writeOnPool(WireWriter out, PutVariant variant) {
    int begun;
    if (variant instanceof PutVariant.CreatePool create) {
      begun = out.begin(CREATE_POOL_FIELD_NUMBER);
      out.string(CreatePool.CAPACITY_FIELD_NUMBER, create.capacity().toString());
    } else if (variant instanceof PutVariant.ResizePool resize) {
      begun = out.begin(CHANGE_POOL_FIELD_NUMBER);
      out.string(ChangePool.CAPACITY_FIELD_NUMBER, resize.capacity().toString());
    } else if (variant instanceof PutVariant.SetPoolClosed set) {
      begun = out.begin(CHANGE_POOL_FIELD_NUMBER);
      out.bool(ChangePool.CLOSED_FIELD_NUMBER, set.closed());
    } else if (variant instanceof PutVariant.SetCapacity set) {
      begun = out.begin(SET_CAPACITY_FIELD_NUMBER);
      out.string(SetCapacity.DIMENSION_FIELD_NUMBER, set.dimension());
      out.unsigned(SetCapacity.CAPACITY_FIELD_NUMBER, set.capacity());
    } else if (variant instanceof PutVariant.DeleteHolders delete) {
      begun = out.begin(DELETE_HOLDERS_FIELD_NUMBER);
      out.key(DeleteHolders.START_FIELD_NUMBER, delete.rows().start());
      if (delete.rows().end() != null) {
        out.key(DeleteHolders.END_FIELD_NUMBER, delete.rows().end());
      }
    } else {
      throw new IllegalStateException(variant + " is not an operation on a pool");
    }
    out.end(begun);
  }
}
