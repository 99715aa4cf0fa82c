package dev.ordinal.client.internal.wire;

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
import static dev.ordinal.proto.store.v1.Operation.EXTEND_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.LABEL_POOL_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.PUT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.REALLOCATE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.SET_BOUNDS_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.SET_CAPACITY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Operation.UPDATE_VALUE_FIELD_NUMBER;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Step;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.Add;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CreateCounter;
import dev.ordinal.proto.store.v1.CreatePool;
import dev.ordinal.proto.store.v1.DeleteHolders;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.Extend;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.LabelPool;
import dev.ordinal.proto.store.v1.PoolRange;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.Reallocate;
import dev.ordinal.proto.store.v1.SetBounds;
import dev.ordinal.proto.store.v1.SetCapacity;
import dev.ordinal.proto.store.v1.UpdateValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes an operation, for {@link TransactionCodec} and for a {@link Step}. */
public final class OperationCodec {
  private OperationCodec() {}

  public static dev.ordinal.proto.store.v1.Operation message(Operation operation) {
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
    int begun = out.begin(field(operation));
    writeArguments(out, operation);
    out.end(begun);
    if (isBlind(operation)) {
      out.bool(BLIND_FIELD_NUMBER, true);
    }
  }

  private static int field(Operation operation) {
    return switch (operation) {
      case Operation.Put _ -> PUT_FIELD_NUMBER;
      case Operation.Update _ -> UPDATE_VALUE_FIELD_NUMBER;
      case Operation.Extend _ -> EXTEND_FIELD_NUMBER;
      case Operation.Delete _ -> DELETE_FIELD_NUMBER;
      case Operation.DeleteRange _ -> DELETE_RANGE_FIELD_NUMBER;
      case Operation.CreateCounter _ -> CREATE_COUNTER_FIELD_NUMBER;
      case Operation.Add _ -> ADD_FIELD_NUMBER;
      case Operation.Claim _ -> CLAIM_FIELD_NUMBER;
      case Operation.SetBounds _ -> SET_BOUNDS_FIELD_NUMBER;
      case Operation.Allocate _ -> ALLOCATE_FIELD_NUMBER;
      case Operation.Reallocate _ -> REALLOCATE_FIELD_NUMBER;
      case Operation.CreatePool _ -> CREATE_POOL_FIELD_NUMBER;
      case Operation.ResizePool _, Operation.ClosePool _, Operation.OpenPool _ ->
          CHANGE_POOL_FIELD_NUMBER;
      case Operation.SetCapacity _ -> SET_CAPACITY_FIELD_NUMBER;
      case Operation.LabelPool _ -> LABEL_POOL_FIELD_NUMBER;
      case Operation.DeleteHolders _ -> DELETE_HOLDERS_FIELD_NUMBER;
    };
  }

  private static void writeArguments(WireWriter out, Operation operation) {
    switch (operation) {
      case Operation.Put put -> writeValue(out, put.value(), put.tenure());
      case Operation.Update update ->
          out.bytes(UpdateValue.VALUE_FIELD_NUMBER, Internals.bytes(update.value()));
      case Operation.Extend extend ->
          out.unsigned(Extend.TTL_MILLIS_FIELD_NUMBER, extend.ttlMillis());
      case Operation.Delete _ -> {}
      case Operation.DeleteRange delete ->
          writeEnd(out, DeleteRange.END_FIELD_NUMBER, delete.range());
      case Operation.CreateCounter create -> {
        out.signed(CreateCounter.INITIAL_FIELD_NUMBER, create.counter().value());
        out.signed(CreateCounter.LOW_FIELD_NUMBER, create.counter().low());
        out.signed(CreateCounter.HIGH_FIELD_NUMBER, create.counter().high());
      }
      case Operation.Add add -> out.signed(Add.DELTA_FIELD_NUMBER, add.delta());
      case Operation.Claim claim -> {
        out.signed(Claim.DELTA_FIELD_NUMBER, claim.delta());
        out.unsigned(Claim.LEASE_FIELD_NUMBER, claim.lease());
      }
      case Operation.SetBounds bounds -> {
        out.signed(SetBounds.LOW_FIELD_NUMBER, bounds.low());
        out.signed(SetBounds.HIGH_FIELD_NUMBER, bounds.high());
      }
      case Operation.Allocate allocate -> {
        int begun = out.begin(Allocate.PUT_FIELD_NUMBER);
        writeValue(out, allocate.value(), allocate.tenure());
        out.end(begun);
        writeDemands(out, Allocate.DEMANDS_FIELD_NUMBER, allocate.demands());
      }
      case Operation.Reallocate move -> writeMove(out, move);
      case Operation.CreatePool create ->
          out.string(CreatePool.CAPACITY_FIELD_NUMBER, create.capacity().toString());
      case Operation.ResizePool resize ->
          out.string(ChangePool.CAPACITY_FIELD_NUMBER, resize.capacity().toString());
      case Operation.ClosePool _ -> out.bool(ChangePool.CLOSED_FIELD_NUMBER, true);
      case Operation.OpenPool _ -> out.bool(ChangePool.CLOSED_FIELD_NUMBER, false);
      case Operation.SetCapacity set -> {
        out.string(SetCapacity.DIMENSION_FIELD_NUMBER, set.dimension());
        out.unsigned(SetCapacity.CAPACITY_FIELD_NUMBER, set.capacity());
      }
      case Operation.LabelPool label -> {
        label.removed().forEach(name -> writeLabel(out, name, null));
        label.labels().forEach((name, value) -> writeLabel(out, name, value));
      }
      case Operation.DeleteHolders delete -> {
        out.key(DeleteHolders.START_FIELD_NUMBER, delete.rows().start());
        writeEnd(out, DeleteHolders.END_FIELD_NUMBER, delete.rows());
      }
    }
  }

  /** The store never counts an addition, a claim or a label as a read, so they need no flag. */
  private static boolean isBlind(Operation operation) {
    return switch (operation) {
      case Operation.Put put -> put.blind();
      case Operation.Update update -> update.blind();
      case Operation.Extend extend -> extend.blind();
      case Operation.Delete delete -> delete.blind();
      case Operation.DeleteRange delete -> delete.blind();
      case Operation.CreateCounter create -> create.blind();
      case Operation.SetBounds bounds -> bounds.blind();
      case Operation.Allocate allocate -> allocate.blind();
      case Operation.Reallocate move -> move.blind();
      case Operation.CreatePool create -> create.blind();
      case Operation.ResizePool resize -> resize.blind();
      case Operation.ClosePool close -> close.blind();
      case Operation.OpenPool open -> open.blind();
      case Operation.SetCapacity _, Operation.DeleteHolders _ -> true;
      case Operation.Add _, Operation.Claim _, Operation.LabelPool _ -> false;
    };
  }

  private static void writeLabel(WireWriter out, String name, @Nullable String value) {
    int begun = out.begin(LabelPool.LABELS_FIELD_NUMBER);
    out.string(Label.NAME_FIELD_NUMBER, name);
    if (value != null) {
      out.string(Label.VALUE_FIELD_NUMBER, value);
    }
    out.end(begun);
  }

  private static void writeMove(WireWriter out, Operation.Reallocate move) {
    writeDemands(out, Reallocate.DEMANDS_FIELD_NUMBER, move.demands());
    if (!move.pools().equals(KeyRange.all())) {
      int begun = out.begin(Reallocate.REPLACED_FIELD_NUMBER);
      out.key(PoolRange.START_FIELD_NUMBER, move.pools().start());
      writeEnd(out, PoolRange.END_FIELD_NUMBER, move.pools());
      out.end(begun);
    }
  }

  private static void writeEnd(WireWriter out, int field, KeyRange range) {
    if (range.end() != null) {
      out.key(field, range.end());
    }
  }

  private static void writeValue(WireWriter out, Value value, Tenure tenure) {
    out.bytes(Put.VALUE_FIELD_NUMBER, Internals.bytes(value));
    switch (tenure) {
      case Tenure.Forever _ -> {}
      case Tenure.Leased(long lease) -> out.unsigned(Put.LEASE_FIELD_NUMBER, lease);
      case Tenure.Limited(long millis) -> out.unsigned(Put.TTL_MILLIS_FIELD_NUMBER, millis);
    }
  }

  public static void writeDemands(WireWriter out, int field, List<Demand> demands) {
    for (Demand demand : demands) {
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
}
