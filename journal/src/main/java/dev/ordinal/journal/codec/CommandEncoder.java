package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.store.v1.Add;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.ChangePool;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CreateCounter;
import dev.ordinal.proto.store.v1.CreatePool;
import dev.ordinal.proto.store.v1.Delete;
import dev.ordinal.proto.store.v1.DeleteHolders;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.LabelPool;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.Reallocate;
import dev.ordinal.proto.store.v1.SetBounds;
import dev.ordinal.proto.store.v1.SetCapacity;
import dev.ordinal.proto.store.v1.UpdateValue;
import java.util.List;

/** Commands as a client encodes them. */
public final class CommandEncoder {
  private CommandEncoder() {}

  public static byte[] encode(Command command) {
    var message = dev.ordinal.proto.store.v1.Command.newBuilder();
    switch (command) {
      case Command.Submit(Transaction transaction, long judgedAt, long owner) -> {
        message.setTransaction(encode(transaction)).setJudgedAt(judgedAt);
        if (owner != Ownership.NOBODY) {
          message.setOwner(owner);
        }
      }
      case Command.Judged(Command judged, long at) -> {
        return withJudgedAt(encode(judged), at);
      }
      case Command.Stamped(Command stamped, var stamp, int following) -> {
        return StampCodec.prepend(stamp, following, encode(stamped));
      }
      case Command.OpenSession(long ttlMillis, String name, long nonce) ->
          message.getOpenSessionBuilder().setTtlMillis(ttlMillis).setName(name).setNonce(nonce);
      case Command.Retain(var change) -> message.setRetention(RetentionCodec.toMessage(change));
      case Command.Configure(var change) -> SettingsCodec.encode(change, message);
      case Command.CloseSession(long session) ->
          message.getCloseSessionBuilder().setSession(session);
      case Command.GrantLease(long lease, long ttlMillis, boolean onlyIfNew) -> {
        var grant = message.getGrantLeaseBuilder().setLease(lease).setTtlMillis(ttlMillis);
        if (onlyIfNew) {
          grant.setOnlyIfNew(true);
        }
      }
      case Command.RevokeLease(long lease) -> message.getRevokeLeaseBuilder().setLease(lease);
      case Command.KeepAlive keepAlive -> {
        return CommandCodec.encode(keepAlive);
      }
      case Command.Tick tick -> {
        return CommandCodec.encode(tick);
      }
      case Command.Barrier barrier ->
          throw new IllegalArgumentException("a barrier has no bytes in the log");
      case Command.Malformed malformed -> {
        return new byte[] {(byte) 0xff};
      }
    }
    return message.build().toByteArray();
  }

  /**
   * The command as the commit pipeline takes it from a client, with nothing but the transaction.
   */
  public static byte[] encodeSent(Transaction transaction) {
    return dev.ordinal.proto.store.v1.Command.newBuilder()
        .setTransaction(encode(transaction))
        .build()
        .toByteArray();
  }

  /** Protobuf merges the fields of concatenated messages. */
  private static byte[] withJudgedAt(byte[] command, long order) {
    return dev.ordinal.proto.store.v1.Command.newBuilder()
        .setJudgedAt(order)
        .build()
        .toByteString()
        .concat(ByteString.copyFrom(command))
        .toByteArray();
  }

  public static dev.ordinal.proto.store.v1.Transaction encode(Transaction transaction) {
    var message =
        dev.ordinal.proto.store.v1.Transaction.newBuilder()
            .setSession(transaction.origin().session())
            .setSequence(transaction.origin().sequence())
            .setAcknowledgedThrough(transaction.origin().acknowledgedThrough())
            .setMode(dev.ordinal.proto.store.v1.Mode.valueOf(transaction.mode().name()));
    if (transaction.snapshot() != null) {
      message.setHistory(transaction.snapshot().history());
      message.setReadOrder(transaction.snapshot().order());
    }
    switch (transaction.policy()) {
      case Policy.All() -> message.setPolicy(dev.ordinal.proto.store.v1.Policy.ALL);
      case Policy.Incremental() -> message.setPolicy(dev.ordinal.proto.store.v1.Policy.INCREMENTAL);
      case Policy.AtLeast(int count) ->
          message.setPolicy(dev.ordinal.proto.store.v1.Policy.AT_LEAST).setAtLeast(count);
    }
    transaction.groups().forEach(group -> encode(group, message.addGroupsBuilder()));
    transaction.steps().forEach(step -> message.addSteps(StepEncoder.encode(step)));
    for (var label : transaction.labels()) {
      message.addLabelsBuilder().setName(label.name()).setValue(label.value());
    }
    return message.build();
  }

  private static void encode(Group group, dev.ordinal.proto.store.v1.Group.Builder message) {
    for (var read : group.readKeys()) {
      message.addReadKeysBuilder().setKey(bytes(read.key())).setAt(read.at());
    }
    for (var read : group.readRanges()) {
      var range = message.addReadRangesBuilder().setAt(read.at());
      range.setStart(bytes(read.range().start())).setEnd(end(read.range()));
    }
    group.guards().forEach(guard -> message.addGuards(encode(guard)));
    for (Alternative alternative : group.alternatives()) {
      var encoded = message.addAlternativesBuilder();
      alternative.guards().forEach(guard -> encoded.addGuards(encode(guard)));
      alternative.operations().forEach(operation -> encoded.addOperations(encode(operation)));
    }
  }

  private static dev.ordinal.proto.store.v1.Guard encode(Guard guard) {
    var message = dev.ordinal.proto.store.v1.Guard.newBuilder();
    if (guard instanceof Guard.OnKey present) {
      message.setKey(bytes(present.key()));
    }
    switch (guard) {
      case Guard.Exists exists -> message.setExists(true);
      case Guard.Absent absent -> message.setExists(false);
      case Guard.ValueEquals(var key, var value) ->
          message.setValueEquals(ByteString.copyFrom(value.bytes()));
      case Guard.CounterAtLeast(var key, long bound) -> message.setCounterAtLeast(bound);
      case Guard.CounterAtMost(var key, long bound) -> message.setCounterAtMost(bound);
      case Guard.LeaseAlive(long lease) -> message.setLeaseAlive(lease);
    }
    return message.build();
  }

  static dev.ordinal.proto.store.v1.Operation.Builder encode(Operation operation) {
    return switch (operation) {
      case Operation.Put(Key key, var value, boolean blind, Tenure tenure, var demands) -> {
        Put.Builder put = encode(tenure).setValue(ByteString.copyFrom(value.bytes()));
        yield demands == null
            ? on(key, blind).setPut(put)
            : on(key, blind)
                .setAllocate(Allocate.newBuilder().setPut(put).addAllDemands(encode(demands)));
      }
      case Operation.CreatePool(Key key, var capacity, boolean blind) ->
          on(key, blind).setCreatePool(CreatePool.newBuilder().setCapacity(capacity.toString()));
      case Operation.ChangePool change ->
          on(change.key(), change.blind()).setChangePool(changePool(change));
      case Operation.SetCapacity(Key key, String dimension, long capacity) ->
          on(key, false)
              .setSetCapacity(
                  SetCapacity.newBuilder().setDimension(dimension).setCapacity(capacity));
      case Operation.LabelPool label -> on(label.key(), false).setLabelPool(labelPool(label));
      case Operation.UpdateValue(Key key, var value, boolean blind) ->
          on(key, blind)
              .setUpdateValue(
                  UpdateValue.newBuilder().setValue(ByteString.copyFrom(value.bytes())));
      case Operation.Reallocate move -> on(move.key(), move.blind()).setReallocate(encode(move));
      case Operation.DeleteHolders(Key pool, KeyRange range) ->
          on(pool, false)
              .setDeleteHolders(
                  DeleteHolders.newBuilder().setStart(bytes(range.start())).setEnd(end(range)));
      case Operation.Delete(Key key, boolean blind) ->
          on(key, blind).setDelete(Delete.getDefaultInstance());
      case Operation.DeleteRange(KeyRange range, boolean blind) ->
          on(range.start(), blind).setDeleteRange(DeleteRange.newBuilder().setEnd(end(range)));
      case Operation.Add(Key key, long delta) ->
          on(key, false).setAdd(Add.newBuilder().setDelta(delta));
      case Operation.Claim(Key key, long delta, long lease) ->
          on(key, false).setClaim(Claim.newBuilder().setDelta(delta).setLease(lease));
      case Operation.CreateCounter(Key key, long initial, var bounds, boolean blind) ->
          on(key, blind)
              .setCreateCounter(
                  CreateCounter.newBuilder()
                      .setInitial(initial)
                      .setLow(bounds.low())
                      .setHigh(bounds.high()));
      case Operation.SetBounds(Key key, var bounds, boolean blind) ->
          on(key, blind)
              .setSetBounds(SetBounds.newBuilder().setLow(bounds.low()).setHigh(bounds.high()));
    };
  }

  private static dev.ordinal.proto.store.v1.Operation.Builder on(Key key, boolean blind) {
    return dev.ordinal.proto.store.v1.Operation.newBuilder().setKey(bytes(key)).setBlind(blind);
  }

  private static Put.Builder encode(Tenure tenure) {
    return switch (tenure) {
      case Tenure.Forever() -> Put.newBuilder();
      case Tenure.Leased(long lease) -> Put.newBuilder().setLease(lease);
      case Tenure.Limited(long ttlMillis) -> Put.newBuilder().setTtlMillis(ttlMillis);
    };
  }

  private static Reallocate.Builder encode(Operation.Reallocate move) {
    Reallocate.Builder message = Reallocate.newBuilder().addAllDemands(encode(move.demands()));
    KeyRange replaced = move.replaced();
    if (replaced != null) {
      message.getReplacedBuilder().setStart(bytes(replaced.start())).setEnd(end(replaced));
    }
    return message;
  }

  private static List<dev.ordinal.proto.store.v1.Demand> encode(List<Demand> demands) {
    return demands.stream().map(CommandEncoder::encode).toList();
  }

  /** An ordinary demand leaves out the fields that have their default. */
  private static dev.ordinal.proto.store.v1.Demand encode(Demand demand) {
    var message =
        dev.ordinal.proto.store.v1.Demand.newBuilder().setAmounts(demand.amounts().toString());
    demand.pools().forEach(pool -> message.addPools(bytes(pool)));
    switch (demand.kind()) {
      case ORDINARY -> {}
      case FORCED -> message.setForced(true);
      case RESERVING -> message.setReserving(true);
      case EXCLUSIVE -> message.setExclusive(true);
    }
    if (demand.distinct() > 1) {
      message.setDistinct(demand.distinct());
    }
    return message.build();
  }

  private static ChangePool.Builder changePool(Operation.ChangePool change) {
    ChangePool.Builder message = ChangePool.newBuilder();
    if (change.capacity() != null) {
      message.setCapacity(change.capacity().toString());
    }
    return change.closed() == null ? message : message.setClosed(change.closed());
  }

  private static LabelPool.Builder labelPool(Operation.LabelPool operation) {
    LabelPool.Builder message = LabelPool.newBuilder();
    for (Operation.LabelPool.Change change : operation.changes()) {
      var label = message.addLabelsBuilder().setName(change.name());
      if (change.value() != null) {
        label.setValue(change.value());
      }
    }
    return message;
  }

  static ByteString end(KeyRange range) {
    return range.end() == null ? ByteString.EMPTY : bytes(range.end());
  }

  static ByteString bytes(Key key) {
    return ByteString.copyFrom(key.bytes());
  }
}
