package dev.ordinal.client;

import static dev.ordinal.proto.store.v1.Demand.AMOUNTS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Demand.POOLS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.ADD_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.ALLOCATE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.BLIND_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CHANGE_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CLAIM_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CREATE_COUNTER_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.CREATE_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.DELETE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.DELETE_RANGE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.PUT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.SET_BOUNDS_FIELD_NUMBER;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.proto.store.v1.Add;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CreateCounter;
import dev.ordinal.proto.store.v1.CreatePool;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.SetBounds;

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
    PoolWrite write = put.value().poolWrite();
    if (write == null) {
      writeValue(out, PUT_FIELD_NUMBER, put);
    } else if (write instanceof PoolWrite.Allocating allocating) {
      int begun = out.begin(ALLOCATE_FIELD_NUMBER);
      writeValue(out, Allocate.PUT_FIELD_NUMBER, put);
      for (Demand demand : allocating.demands()) {
        writeDemand(out, demand);
      }
      out.end(begun);
    } else if (put.tenure() instanceof Tenure.Leased || put.tenure() instanceof Tenure.Limited) {
      throw new IllegalArgumentException(
          "a pool has no lease or time to live; give it to its rows");
    } else {
      writePool(out, write);
    }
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

  private static void writeDemand(WireWriter out, Demand demand) {
    int begun = out.begin(Allocate.DEMANDS_FIELD_NUMBER);
    out.string(AMOUNTS_FIELD_NUMBER, demand.amounts().toString());
    for (Key pool : demand.pools()) {
      out.key(POOLS_FIELD_NUMBER, pool);
    }
    out.end(begun);
  }

  private static void writePool(WireWriter out, PoolWrite write) {
    boolean isNew = write instanceof PoolWrite.Creating;
    int begun = out.begin(isNew ? CREATE_POOL_FIELD_NUMBER : CHANGE_POOL_FIELD_NUMBER);
    if (write instanceof PoolWrite.Creating creating) {
      out.string(CreatePool.CAPACITY_FIELD_NUMBER, creating.capacity().toString());
    } else if (write instanceof PoolWrite.Resizing resizing) {
      out.string(ChangePool.CAPACITY_FIELD_NUMBER, resizing.capacity().toString());
    } else if (write instanceof PoolWrite.Closing closing) {
      out.bool(ChangePool.CLOSED_FIELD_NUMBER, closing.closed());
    }
    out.end(begun);
  }
}
