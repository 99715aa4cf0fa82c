package dev.ordinal.client;

import com.google.protobuf.TextFormat;
import dev.ordinal.client.internal.wire.OperationCodec;
import dev.ordinal.proto.store.v1.Forever;
import dev.ordinal.proto.store.v1.Update;
import java.util.Arrays;
import java.util.List;

/**
 * One step of a {@link ConditionalTransaction}: a write, or a {@link Branch}. Steps are immutable.
 * A write sees the earlier writes of its transaction.
 */
public sealed class Step permits Step.Branch {
  private final dev.ordinal.proto.store.v1.Step message;

  private Step(dev.ordinal.proto.store.v1.Step.Builder message) {
    this.message = message.build();
  }

  /** An operation, such as an addition to a counter. Allocations cannot be steps. */
  public static Step of(Operation operation) {
    return new Step(builder().setOperation(OperationCodec.message(operation)));
  }

  public static Step put(Key key, Value value) {
    return of(Operation.put(key, value));
  }

  /** Puts a value that expires with a lease or a time to live. */
  public static Step put(Key key, Value value, Tenure tenure) {
    return of(Operation.put(key, value, tenure));
  }

  public static Step delete(Key key) {
    return of(Operation.delete(key));
  }

  public static Step deleteRange(KeyRange range) {
    return of(Operation.deleteRange(range));
  }

  /**
   * Replaces the value of a key, and keeps its lease or its remaining time to live. A missing key
   * refuses the transaction with {@link RefusalReason.GuardFailed}.
   */
  public static Step setValue(Key key, Value value) {
    return new Step(
        builder().setUpdate(Update.newBuilder().setKey(key.bytes()).setValue(value.bytes())));
  }

  /**
   * Replaces the lease or the time to live of a key, and keeps its value. It counts as a write. A
   * missing key refuses the transaction with {@link RefusalReason.GuardFailed}.
   */
  public static Step setTenure(Key key, Tenure tenure) {
    Update.Builder update = Update.newBuilder().setKey(key.bytes());
    switch (tenure) {
      case Tenure.Forever _ -> update.setForever(Forever.getDefaultInstance());
      case Tenure.Leased(long lease) -> update.setLease(lease);
      case Tenure.Limited(long millis) -> update.setTtlMillis(millis);
    }
    return new Step(builder().setUpdate(update));
  }

  /** Begins a branch, which takes {@link Branch#then} if all {@code conditions} hold. */
  public static Branch when(Condition... conditions) {
    var branch = dev.ordinal.proto.store.v1.Branch.newBuilder();
    for (Condition condition : conditions) {
      branch.addConditions(condition.message());
    }
    return new Branch(branch);
  }

  private static dev.ordinal.proto.store.v1.Step.Builder builder() {
    return dev.ordinal.proto.store.v1.Step.newBuilder();
  }

  static List<dev.ordinal.proto.store.v1.Step> messages(Step... steps) {
    return Arrays.stream(steps).map(Step::message).toList();
  }

  final dev.ordinal.proto.store.v1.Step message() {
    return message;
  }

  @Override
  public final String toString() {
    return "Step["
        + TextFormat.printer().emittingSingleLine(true).printToString(message).strip()
        + "]";
  }

  /** A choice between two lists of steps, which are empty at first. */
  public static final class Branch extends Step {
    private Branch(dev.ordinal.proto.store.v1.Branch.Builder branch) {
      super(builder().setBranch(branch));
    }

    /** A copy with more steps to take if all conditions hold. */
    public Branch then(Step... steps) {
      return new Branch(message().getBranch().toBuilder().addAllThen(messages(steps)));
    }

    /** A copy with more steps to take if a condition fails. */
    public Branch otherwise(Step... steps) {
      return new Branch(message().getBranch().toBuilder().addAllOtherwise(messages(steps)));
    }
  }
}
