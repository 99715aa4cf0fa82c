package dev.ordinal.journal.codec;

import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Branch;
import dev.ordinal.proto.store.v1.Condition.Comparison;
import dev.ordinal.proto.store.v1.Forever;
import dev.ordinal.proto.store.v1.Update;

/** Encodes the steps of a conditional transaction. */
final class StepEncoder {
  private StepEncoder() {}

  static dev.ordinal.proto.store.v1.Step encode(Step step) {
    var message = dev.ordinal.proto.store.v1.Step.newBuilder();
    switch (step) {
      case Operation operation -> message.setOperation(CommandEncoder.encode(operation));
      case Step.Update update -> message.setUpdate(encodeUpdate(update));
      case Step.Branch branch -> message.setBranch(encodeBranch(branch));
    }
    return message.build();
  }

  private static Branch.Builder encodeBranch(Step.Branch branch) {
    Branch.Builder message = Branch.newBuilder();
    branch.conditions().forEach(condition -> message.addConditions(encode(condition)));
    branch.then().forEach(step -> message.addThen(encode(step)));
    branch.otherwise().forEach(step -> message.addOtherwise(encode(step)));
    return message;
  }

  private static Update.Builder encodeUpdate(Step.Update update) {
    Update.Builder message = Update.newBuilder().setKey(CommandEncoder.bytes(update.key()));
    if (update.value() != null) {
      message.setValue(UnsafeByteOperations.unsafeWrap(update.value().bytes()));
    }
    return switch (update.tenure()) {
      case null -> message;
      case Tenure.Forever() -> message.setForever(Forever.getDefaultInstance());
      case Tenure.Leased(long lease) -> message.setLease(lease);
      case Tenure.Limited(long ttlMillis) -> message.setTtlMillis(ttlMillis);
    };
  }

  private static dev.ordinal.proto.store.v1.Condition.Builder encode(Condition condition) {
    var message = dev.ordinal.proto.store.v1.Condition.newBuilder();
    switch (condition.scope()) {
      case Condition.OneKey(Key key) -> message.setKey(CommandEncoder.bytes(key));
      case Condition.EveryKey(KeyRange range) ->
          message
              .setKey(CommandEncoder.bytes(range.start()))
              .setRangeEnd(CommandEncoder.end(range));
    }
    message.setComparison(Comparison.valueOf(condition.comparison().name()));
    return switch (condition.operand()) {
      case Condition.ModifiedAt(long order) -> message.setModifiedAt(order);
      case Condition.CreatedAt(long order) -> message.setCreatedAt(order);
      case Condition.Writes(long count) -> message.setWrites(count);
      case Condition.LeaseId(long lease) -> message.setLease(lease);
      case Condition.Content(Value value) ->
          message.setValue(UnsafeByteOperations.unsafeWrap(value.bytes()));
    };
  }
}
