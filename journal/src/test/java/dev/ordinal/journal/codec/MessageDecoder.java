package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The plain model of {@link TransactionDecoder}: it reads the messages that protobuf made. */
final class MessageDecoder {
  private MessageDecoder() {}

  static Transaction decode(dev.ordinal.proto.store.v1.Transaction message) {
    Snapshot snapshot =
        message.hasReadOrder() ? new Snapshot(message.getHistory(), message.getReadOrder()) : null;
    return new Transaction(
        origin(message),
        snapshot,
        mode(message.getMode()),
        policy(message),
        each(message.getGroupsList(), group -> group(group, snapshot)),
        each(message.getLabelsList(), label -> new Label(label.getName(), label.getValue())),
        each(message.getStepsList(), MessageDecoder::step));
  }

  private static Step step(dev.ordinal.proto.store.v1.Step step) {
    return switch (step.getKindCase()) {
      case OPERATION -> {
        Operation operation = operation(step.getOperation());
        if (step.getOperation().hasAllocate() || step.getOperation().hasReallocate()) {
          throw new IllegalArgumentException(
              "a conditional transaction cannot allocate; use a group with guards");
        }
        yield operation;
      }
      case UPDATE -> update(step.getUpdate());
      case BRANCH ->
          new Step.Branch(
              each(step.getBranch().getConditionsList(), MessageDecoder::condition),
              each(step.getBranch().getThenList(), MessageDecoder::step),
              each(step.getBranch().getOtherwiseList(), MessageDecoder::step));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("a step needs a kind that is known here");
    };
  }

  private static Step update(dev.ordinal.proto.store.v1.Update update) {
    return new Step.Update(
        key(update.getKey()),
        update.hasValue() ? value(update.getValue()) : null,
        switch (update.getTenureCase()) {
          case LEASE -> new Tenure.Leased(update.getLease());
          case TTL_MILLIS -> new Tenure.Limited(update.getTtlMillis());
          case FOREVER -> Tenure.FOREVER;
          case TENURE_NOT_SET -> null;
        });
  }

  private static Condition condition(dev.ordinal.proto.store.v1.Condition it) {
    Condition.Scope scope =
        it.hasRangeEnd()
            ? new Condition.EveryKey(range(it.getKey(), it.getRangeEnd()))
            : new Condition.OneKey(key(it.getKey()));
    if (it.getComparison() == dev.ordinal.proto.store.v1.Condition.Comparison.UNRECOGNIZED) {
      throw new IllegalArgumentException("the comparison is not known here");
    }
    return new Condition(
        scope,
        Condition.Comparison.valueOf(it.getComparison().name()),
        switch (it.getOperandCase()) {
          case MODIFIED_AT -> new Condition.ModifiedAt(it.getModifiedAt());
          case CREATED_AT -> new Condition.CreatedAt(it.getCreatedAt());
          case WRITES -> new Condition.Writes(it.getWrites());
          case LEASE -> new Condition.LeaseId(it.getLease());
          case VALUE -> new Condition.Content(value(it.getValue()));
          case OPERAND_NOT_SET ->
              throw new IllegalArgumentException("a condition needs an operand that is known here");
        });
  }

  private static Origin origin(dev.ordinal.proto.store.v1.Transaction message) {
    if (message.getSession() == 0) {
      return Origin.NONE;
    }
    return new Origin(
        message.getSession(), message.getSequence(), message.getAcknowledgedThrough());
  }

  private static Mode mode(dev.ordinal.proto.store.v1.Mode mode) {
    return switch (mode) {
      case KEYS -> Mode.KEYS;
      case JOURNAL -> Mode.JOURNAL;
      case AFTER_PREVIOUS -> Mode.AFTER_PREVIOUS;
      case UNRECOGNIZED -> throw new IllegalArgumentException("the mode is not known here");
    };
  }

  private static Policy policy(dev.ordinal.proto.store.v1.Transaction message) {
    return switch (message.getPolicy()) {
      case ALL -> Policy.ALL;
      case INCREMENTAL -> Policy.INCREMENTAL;
      case AT_LEAST -> new Policy.AtLeast(message.getAtLeast());
      case UNRECOGNIZED -> throw new IllegalArgumentException("the policy is not known here");
    };
  }

  private static Group group(dev.ordinal.proto.store.v1.Group group, @Nullable Snapshot snapshot) {
    return new Group(
        each(
            group.getReadKeysList(),
            read -> new ReadKey(key(read.getKey()), at(read.hasAt(), read.getAt(), snapshot))),
        each(
            group.getReadRangesList(),
            read ->
                new ReadRange(
                    range(read.getStart(), read.getEnd()),
                    at(read.hasAt(), read.getAt(), snapshot))),
        each(group.getGuardsList(), MessageDecoder::guard),
        each(group.getAlternativesList(), MessageDecoder::alternative));
  }

  /** A read says at which order ID it was made; otherwise it was made at the snapshot. */
  private static long at(boolean given, long at, @Nullable Snapshot snapshot) {
    if (snapshot == null) {
      throw new IllegalArgumentException("a transaction with reads needs a read_order, was none");
    }
    return given ? at : snapshot.order();
  }

  private static Alternative alternative(dev.ordinal.proto.store.v1.Alternative alternative) {
    return new Alternative(
        each(alternative.getGuardsList(), MessageDecoder::guard),
        each(alternative.getOperationsList(), MessageDecoder::operation));
  }

  private static Guard guard(dev.ordinal.proto.store.v1.Guard guard) {
    if (guard.hasLeaseAlive()) {
      return new Guard.LeaseAlive(guard.getLeaseAlive());
    }
    Key key = key(guard.getKey());
    return switch (guard.getConditionCase()) {
      case EXISTS -> guard.getExists() ? new Guard.Exists(key) : new Guard.Absent(key);
      case VALUE_EQUALS -> new Guard.ValueEquals(key, value(guard.getValueEquals()));
      case COUNTER_AT_LEAST -> new Guard.CounterAtLeast(key, guard.getCounterAtLeast());
      case COUNTER_AT_MOST -> new Guard.CounterAtMost(key, guard.getCounterAtMost());
      case LEASE_ALIVE, CONDITION_NOT_SET ->
          throw new IllegalArgumentException("a guard needs a condition that is known here");
    };
  }

  private static Operation operation(dev.ordinal.proto.store.v1.Operation operation) {
    boolean blind = operation.getBlind();
    return switch (operation.getKindCase()) {
      case PUT -> {
        Put put = operation.getPut();
        yield new Operation.Put(key(operation), value(put.getValue()), blind, tenure(put));
      }
      case DELETE -> new Operation.Delete(key(operation), blind);
      case DELETE_RANGE ->
          new Operation.DeleteRange(
              range(operation.getKey(), operation.getDeleteRange().getEnd()), blind);
      case ADD -> new Operation.Add(key(operation), operation.getAdd().getDelta());
      case CLAIM -> {
        var claim = operation.getClaim();
        yield new Operation.Claim(key(operation), claim.getDelta(), claim.getLease());
      }
      case CREATE_COUNTER -> {
        var create = operation.getCreateCounter();
        Bounds bounds = new Bounds(create.getLow(), create.getHigh());
        yield new Operation.CreateCounter(key(operation), create.getInitial(), bounds, blind);
      }
      case ALLOCATE -> allocate(key(operation), operation.getAllocate(), blind);
      case CREATE_POOL ->
          new Operation.CreatePool(
              key(operation), Amounts.of(operation.getCreatePool().getCapacity()), blind);
      case CHANGE_POOL -> {
        var change = operation.getChangePool();
        yield new Operation.ChangePool(
            key(operation),
            change.hasCapacity() ? Amounts.of(change.getCapacity()) : null,
            change.hasClosed() ? change.getClosed() : null,
            blind);
      }
      case UPDATE_VALUE ->
          new Operation.UpdateValue(
              key(operation), value(operation.getUpdateValue().getValue()), blind);
      case EXTEND ->
          new Operation.Extend(key(operation), operation.getExtend().getTtlMillis(), blind);
      case REALLOCATE -> reallocate(key(operation), operation.getReallocate(), blind);
      case SET_CAPACITY -> {
        var set = operation.getSetCapacity();
        yield new Operation.SetCapacity(key(operation), set.getDimension(), set.getCapacity());
      }
      case LABEL_POOL -> labelPool(key(operation), operation.getLabelPool());
      case DELETE_HOLDERS -> {
        var rows = operation.getDeleteHolders();
        yield new Operation.DeleteHolders(key(operation), range(rows.getStart(), rows.getEnd()));
      }
      case SET_BOUNDS -> {
        var set = operation.getSetBounds();
        Bounds bounds = new Bounds(set.getLow(), set.getHigh());
        yield new Operation.SetBounds(key(operation), bounds, blind);
      }
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("an operation needs a kind that is known here");
    };
  }

  private static Operation labelPool(Key key, dev.ordinal.proto.store.v1.LabelPool message) {
    return new Operation.LabelPool(
        key,
        message.getLabelsList().stream()
            .map(it ->
                new Operation.LabelPool.Change(it.getName(), it.hasValue() ? it.getValue() : null))
            .toList());
  }

  private static Operation allocate(
      Key key, dev.ordinal.proto.store.v1.Allocate allocate, boolean blind) {
    if (!allocate.hasPut()) {
      throw new IllegalArgumentException("an allocation needs a put, was none");
    }
    Put put = allocate.getPut();
    return new Operation.Put(
        key,
        value(put.getValue()),
        blind,
        tenure(put),
        each(allocate.getDemandsList(), MessageDecoder::demand));
  }

  private static Operation reallocate(
      Key key, dev.ordinal.proto.store.v1.Reallocate move, boolean blind) {
    var pools = move.getReplaced();
    return new Operation.Reallocate(
        key,
        each(move.getDemandsList(), MessageDecoder::demand),
        move.hasReplaced() ? range(pools.getStart(), pools.getEnd()) : null,
        blind);
  }

  private static Demand demand(dev.ordinal.proto.store.v1.Demand demand) {
    return new Demand(
        Amounts.of(demand.getAmounts()),
        each(demand.getPoolsList(), MessageDecoder::key),
        kind(demand),
        demand.getDistinct() == 0 ? 1 : demand.getDistinct());
  }

  private static Demand.Kind kind(dev.ordinal.proto.store.v1.Demand demand) {
    List<Demand.Kind> kinds = new ArrayList<>();
    kinds.addAll(demand.getForced() ? List.of(Demand.Kind.FORCED) : List.of());
    kinds.addAll(demand.getReserving() ? List.of(Demand.Kind.RESERVING) : List.of());
    kinds.addAll(demand.getExclusive() ? List.of(Demand.Kind.EXCLUSIVE) : List.of());
    if (kinds.size() > 1) {
      throw new IllegalArgumentException(
          "a demand may be only one of forced, reserving and exclusive");
    }
    return kinds.isEmpty() ? Demand.Kind.ORDINARY : kinds.getFirst();
  }

  private static Tenure tenure(Put put) {
    return switch (put.getTenureCase()) {
      case LEASE -> new Tenure.Leased(put.getLease());
      case TTL_MILLIS -> new Tenure.Limited(put.getTtlMillis());
      case TENURE_NOT_SET -> Tenure.FOREVER;
    };
  }

  private static Key key(dev.ordinal.proto.store.v1.Operation operation) {
    return key(operation.getKey());
  }

  private static Key key(ByteString bytes) {
    if (bytes.isEmpty()) {
      throw new IllegalArgumentException("a key needs at least 1 byte, was empty");
    }
    return Key.wrap(bytes.toByteArray());
  }

  private static KeyRange range(ByteString start, ByteString end) {
    return new KeyRange(
        Key.wrap(start.toByteArray()), end.isEmpty() ? null : Key.wrap(end.toByteArray()));
  }

  private static Value value(ByteString bytes) {
    return Value.wrap(bytes.toByteArray());
  }

  private static <M, V> List<V> each(List<M> messages, Function<M, V> decode) {
    List<V> values = new ArrayList<>(messages.size());
    for (M message : messages) {
      values.add(decode.apply(message));
    }
    return values;
  }
}
