package dev.ordinal.journal.codec;

import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;

/** Writes the operations for {@link TransactionEncoder}. */
final class OperationEncoder {
  private static final int BLIND = 15;

  private OperationEncoder() {}

  static void write(FieldWriter out, Operation operation) {
    boolean isBlind = isBlind(operation);
    int kind = kind(operation);
    if (kind < BLIND) {
      out.bool(BLIND, isBlind);
    }
    out.message(kind, operation, OperationEncoder::arguments);
    if (kind > BLIND) {
      out.bool(BLIND, isBlind);
    }
    Key key = operation instanceof Operation.DeleteHolders(Key pool, _) ? pool : operation.key();
    out.bytes(1, key.bytes());
  }

  private static boolean isBlind(Operation operation) {
    return switch (operation) {
      case Operation.Put put -> put.blind();
      case Operation.Delete delete -> delete.blind();
      case Operation.DeleteRange delete -> delete.blind();
      case Operation.CreateCounter create -> create.blind();
      case Operation.SetBounds set -> set.blind();
      case Operation.CreatePool create -> create.blind();
      case Operation.ChangePool change -> change.blind();
      case Operation.UpdateValue update -> update.blind();
      case Operation.Extend extension -> extension.blind();
      case Operation.Reallocate move -> move.blind();
      case Operation.Add _,
          Operation.Claim _,
          Operation.SetCapacity _,
          Operation.DeleteHolders _,
          Operation.LabelPool _ ->
          false;
    };
  }

  private static int kind(Operation operation) {
    return switch (operation) {
      case Operation.Put put -> put.demands() == null ? 2 : 9;
      case Operation.Delete _ -> 3;
      case Operation.DeleteRange _ -> 4;
      case Operation.Add _ -> 5;
      case Operation.CreateCounter _ -> 6;
      case Operation.SetBounds _ -> 7;
      case Operation.Claim _ -> 8;
      case Operation.CreatePool _ -> 10;
      case Operation.ChangePool _ -> 11;
      case Operation.UpdateValue _ -> 12;
      case Operation.Reallocate _ -> 13;
      case Operation.SetCapacity _ -> 14;
      case Operation.DeleteHolders _ -> 16;
      case Operation.LabelPool _ -> 17;
      case Operation.Extend _ -> 18;
    };
  }

  private static void arguments(FieldWriter out, Operation operation) {
    switch (operation) {
      case Operation.Put put -> putOrAllocate(out, put);
      case Operation.Delete _ -> {}
      case Operation.DeleteRange(KeyRange range, _) -> out.bytes(1, end(range));
      case Operation.Add(_, long delta) -> out.sint64(1, delta);
      case Operation.CreateCounter(_, long initial, var bounds, _) -> {
        out.sint64(3, bounds.high());
        out.sint64(2, bounds.low());
        out.sint64(1, initial);
      }
      case Operation.SetBounds(_, var bounds, _) -> {
        out.sint64(2, bounds.high());
        out.sint64(1, bounds.low());
      }
      case Operation.Claim(_, long delta, long lease) -> {
        out.uint64(2, lease);
        out.sint64(1, delta);
      }
      case Operation.CreatePool(_, var capacity, _) -> out.string(1, capacity.toString());
      case Operation.ChangePool change -> changePool(out, change);
      case Operation.UpdateValue(_, var value, _) -> out.bytes(1, value.bytes());
      case Operation.Extend(_, long ttlMillis, _) -> out.uint64(1, ttlMillis);
      case Operation.Reallocate move -> reallocate(out, move);
      case Operation.SetCapacity(_, String dimension, long capacity) -> {
        out.uint64(2, capacity);
        out.string(1, dimension);
      }
      case Operation.DeleteHolders(_, KeyRange range) -> range(out, range);
      case Operation.LabelPool label -> out.messages(1, label.changes(), OperationEncoder::label);
    }
  }

  private static void putOrAllocate(FieldWriter out, Operation.Put put) {
    if (put.demands() == null) {
      put(out, put);
    } else {
      out.messages(2, put.demands(), OperationEncoder::demand);
      out.message(1, put, OperationEncoder::put);
    }
  }

  private static void put(FieldWriter out, Operation.Put put) {
    switch (put.tenure()) {
      case Tenure.Forever() -> {}
      case Tenure.Leased(long lease) -> out.uint64(2, lease);
      case Tenure.Limited(long ttlMillis) -> out.uint64(3, ttlMillis);
    }
    out.bytes(1, put.value().bytes());
  }

  /** An ordinary demand leaves out the fields that have their default. */
  private static void demand(FieldWriter out, Demand demand) {
    if (demand.kind() == Demand.Kind.EXCLUSIVE) {
      out.bool(6, true);
    } else if (demand.kind() == Demand.Kind.RESERVING) {
      out.bool(5, true);
    }
    if (demand.distinct() > 1) {
      out.uint64(4, demand.distinct());
    }
    if (demand.kind() == Demand.Kind.FORCED) {
      out.bool(3, true);
    }
    for (int i = demand.pools().size() - 1; i >= 0; i--) {
      out.bytes(2, demand.pools().get(i).bytes());
    }
    out.string(1, demand.amounts().toString());
  }

  private static void reallocate(FieldWriter out, Operation.Reallocate move) {
    KeyRange replaced = move.replaced();
    if (replaced != null) {
      out.message(2, replaced, OperationEncoder::range);
    }
    out.messages(1, move.demands(), OperationEncoder::demand);
  }

  private static void changePool(FieldWriter out, Operation.ChangePool change) {
    if (change.closed() != null) {
      out.bool(2, change.closed());
    }
    if (change.capacity() != null) {
      out.string(1, change.capacity().toString());
    }
  }

  private static void label(FieldWriter out, Operation.LabelPool.Change change) {
    if (change.value() != null) {
      out.string(2, change.value());
    }
    out.string(1, change.name());
  }

  /** As the fields 1 and 2. */
  static void range(FieldWriter out, KeyRange range) {
    out.bytes(2, end(range));
    out.bytes(1, range.start().bytes());
  }

  private static byte[] end(KeyRange range) {
    Key end = range.end();
    return end == null ? new byte[0] : end.bytes();
  }
}
