package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Add;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CreateCounter;
import dev.ordinal.proto.store.v1.Delete;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.ReadKey;
import dev.ordinal.proto.store.v1.ReadRange;
import dev.ordinal.proto.store.v1.SetBounds;
import java.util.List;

/** Converts a transaction to its protobuf message. Fields with default values are left unset. */
final class TransactionCodec {
  private TransactionCodec() {}

  /** The message without the session's fields, which are set when it is sent. */
  static dev.ordinal.proto.store.v1.Transaction encode(
      Transaction.Header header, List<Group> groups) {
    var message = dev.ordinal.proto.store.v1.Transaction.newBuilder();
    if (header.readOrder() != null) {
      message.setHistory(header.history().value()).setReadOrder(header.readOrder().value());
    }
    if (header.mode() != Mode.KEYS) {
      message.setMode(
          header.mode() == Mode.JOURNAL
              ? dev.ordinal.proto.store.v1.Mode.JOURNAL
              : dev.ordinal.proto.store.v1.Mode.AFTER_PREVIOUS);
    }
    if (header.policy() instanceof Policy.Incremental) {
      message.setPolicy(dev.ordinal.proto.store.v1.Policy.INCREMENTAL);
    } else if (header.policy() instanceof Policy.AtLeast atLeast) {
      message.setPolicy(dev.ordinal.proto.store.v1.Policy.AT_LEAST).setAtLeast(atLeast.groups());
    }
    for (Group group : groups) {
      message.addGroups(encode(group));
    }
    header
        .labels()
        .forEach(
            (name, value) -> message.addLabels(Label.newBuilder().setName(name).setValue(value)));
    return message.build();
  }

  private static dev.ordinal.proto.store.v1.Group encode(Group group) {
    var message = dev.ordinal.proto.store.v1.Group.newBuilder();
    for (Group.ReadKey read : group.readKeys()) {
      message.addReadKeys(encode(read));
    }
    for (Group.ReadRange read : group.readRanges()) {
      message.addReadRanges(encode(read));
    }
    for (Guard guard : group.guards()) {
      message.addGuards(encode(guard));
    }
    for (Alternative alternative : group.alternatives()) {
      message.addAlternatives(encode(alternative));
    }
    return message.build();
  }

  private static ReadKey encode(Group.ReadKey read) {
    ReadKey.Builder message = ReadKey.newBuilder().setKey(read.key().bytes());
    if (read.at() != null) {
      message.setAt(read.at().value());
    }
    return message.build();
  }

  private static ReadRange encode(Group.ReadRange read) {
    ReadRange.Builder message = ReadRange.newBuilder().setStart(read.range().start().bytes());
    if (read.range().end() != null) {
      message.setEnd(read.range().end().bytes());
    }
    if (read.at() != null) {
      message.setAt(read.at().value());
    }
    return message.build();
  }

  private static dev.ordinal.proto.store.v1.Alternative encode(Alternative alternative) {
    var message = dev.ordinal.proto.store.v1.Alternative.newBuilder();
    for (Guard guard : alternative.guards()) {
      message.addGuards(encode(guard));
    }
    for (Operation operation : alternative.operations()) {
      message.addOperations(encode(operation));
    }
    return message.build();
  }

  private static dev.ordinal.proto.store.v1.Guard encode(Guard guard) {
    var message = dev.ordinal.proto.store.v1.Guard.newBuilder();
    if (guard instanceof Guard.OnKey onKey) {
      message.setKey(onKey.key().bytes());
    }
    if (guard instanceof Guard.LeaseAlive alive) {
      message.setLeaseAlive(alive.lease());
    } else if (guard instanceof Guard.Exists) {
      message.setExists(true);
    } else if (guard instanceof Guard.Absent) {
      message.setExists(false);
    } else if (guard instanceof Guard.ValueEquals equals) {
      message.setValueEquals(equals.value().bytes());
    } else if (guard instanceof Guard.CounterAtLeast atLeast) {
      message.setCounterAtLeast(atLeast.minimum());
    } else if (guard instanceof Guard.CounterAtMost atMost) {
      message.setCounterAtMost(atMost.maximum());
    }
    return message.build();
  }

  static dev.ordinal.proto.store.v1.Operation encode(Operation operation) {
    var message = dev.ordinal.proto.store.v1.Operation.newBuilder().setKey(operation.key().bytes());
    boolean blind = false;
    if (operation instanceof Operation.Put put) {
      blind = put.blind();
      Put plain = encode(put.value(), put.tenure());
      PoolWrite write = put.value().poolWrite();
      if (write == null) {
        message.setPut(plain);
      } else {
        write.encode(plain, message);
      }
    } else if (operation instanceof Operation.Add add) {
      message.setAdd(Add.newBuilder().setDelta(add.delta()));
    } else if (operation instanceof Operation.Claim claim) {
      message.setClaim(Claim.newBuilder().setDelta(claim.delta()).setLease(claim.lease()));
    } else if (operation instanceof Operation.Delete delete) {
      blind = delete.blind();
      message.setDelete(Delete.getDefaultInstance());
    } else if (operation instanceof Operation.DeleteRange delete) {
      blind = delete.blind();
      Key end = delete.range().end();
      message.setDeleteRange(
          end == null ? DeleteRange.newBuilder() : DeleteRange.newBuilder().setEnd(end.bytes()));
    } else if (operation instanceof Operation.CreateCounter create) {
      blind = create.blind();
      message.setCreateCounter(
          CreateCounter.newBuilder()
              .setInitial(create.counter().value())
              .setLow(create.counter().low())
              .setHigh(create.counter().high()));
    } else if (operation instanceof Operation.SetBounds bounds) {
      blind = bounds.blind();
      message.setSetBounds(SetBounds.newBuilder().setLow(bounds.low()).setHigh(bounds.high()));
    }
    if (blind) {
      message.setBlind(true);
    }
    return message.build();
  }

  private static Put encode(Value value, Tenure tenure) {
    Put.Builder message = Put.newBuilder().setValue(value.bytes());
    if (tenure instanceof Tenure.Leased leased) {
      message.setLease(leased.lease());
    } else if (tenure instanceof Tenure.Limited limited) {
      message.setTtlMillis(limited.ttlMillis());
    }
    return message.build();
  }
}
