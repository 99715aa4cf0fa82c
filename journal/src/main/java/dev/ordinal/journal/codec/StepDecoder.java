package dev.ordinal.journal.codec;

import static dev.ordinal.proto.store.v1.Condition.COMPARISON_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.CREATED_AT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.KEY_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.LEASE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.MODIFIED_AT_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.RANGE_END_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.VALUE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Condition.WRITES_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Step.BRANCH_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Step.OPERATION_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Step.UPDATE_FIELD_NUMBER;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Branch;
import dev.ordinal.proto.store.v1.Condition.Comparison;
import dev.ordinal.proto.store.v1.Update;
import java.io.IOException;
import java.util.List;

/** Decodes the steps of a conditional transaction, as a part of {@link TransactionDecoder}. */
final class StepDecoder {
  /**
   * More than a transaction may have, so that {@link Limits} reports that. It protects the stack.
   */
  private static final int DEPTH_MAX = Limits.BRANCH_DEPTH_MAX + 16;

  private final OrderedFields in;
  private final OrderedFields.Reader<Operation> operation;
  private int depth;

  StepDecoder(OrderedFields in, OrderedFields.Reader<Operation> operation) {
    this.in = in;
    this.operation = operation;
  }

  /** The steps in a repeated field. */
  List<Step> steps(int field) throws IOException {
    return in.messages(field, Element.STEP, this::step);
  }

  private Step step() throws IOException {
    return switch (in.next()) {
      case OPERATION_FIELD_NUMBER -> in.message(operation);
      case UPDATE_FIELD_NUMBER -> in.message(this::update);
      case BRANCH_FIELD_NUMBER -> in.message(this::branch);
      default -> throw new IllegalArgumentException("a step needs a kind that is known here");
    };
  }

  private Step branch() throws IOException {
    if (++depth > DEPTH_MAX) {
      throw new InvalidProtocolBufferException("branches are nested too deep");
    }
    Step branch =
        new Step.Branch(
            in.messages(Branch.CONDITIONS_FIELD_NUMBER, Element.CONDITION, this::condition),
            steps(Branch.THEN_FIELD_NUMBER),
            steps(Branch.OTHERWISE_FIELD_NUMBER));
    depth--;
    return branch;
  }

  private Step update() throws IOException {
    Key key = TransactionDecoder.key(in.bytes(Update.KEY_FIELD_NUMBER));
    Value value =
        in.next() == Update.VALUE_FIELD_NUMBER
            ? Value.wrap(in.bytes(Update.VALUE_FIELD_NUMBER))
            : null;
    Tenure tenure =
        switch (in.next()) {
          case Update.LEASE_FIELD_NUMBER -> new Tenure.Leased(in.uint64(Update.LEASE_FIELD_NUMBER));
          case Update.TTL_MILLIS_FIELD_NUMBER ->
              new Tenure.Limited(in.uint64(Update.TTL_MILLIS_FIELD_NUMBER));
          case Update.FOREVER_FIELD_NUMBER -> in.message(() -> Tenure.FOREVER);
          default -> null;
        };
    return new Step.Update(key, value, tenure);
  }

  private Condition condition() throws IOException {
    byte[] key = in.bytes(KEY_FIELD_NUMBER);
    Condition.Scope scope =
        in.next() == RANGE_END_FIELD_NUMBER
            ? new Condition.EveryKey(
                TransactionDecoder.range(key, in.bytes(RANGE_END_FIELD_NUMBER)))
            : new Condition.OneKey(TransactionDecoder.key(key));
    return new Condition(scope, comparison((int) in.uint64(COMPARISON_FIELD_NUMBER)), operand());
  }

  private static Condition.Comparison comparison(int number) {
    return switch (number) {
      case Comparison.EQUAL_VALUE -> Condition.Comparison.EQUAL;
      case Comparison.NOT_EQUAL_VALUE -> Condition.Comparison.NOT_EQUAL;
      case Comparison.LESS_VALUE -> Condition.Comparison.LESS;
      case Comparison.GREATER_VALUE -> Condition.Comparison.GREATER;
      default -> throw new IllegalArgumentException("the comparison is not known here");
    };
  }

  private Condition.Operand operand() throws IOException {
    int field = in.next();
    return switch (field) {
      case MODIFIED_AT_FIELD_NUMBER -> new Condition.ModifiedAt(in.uint64(field));
      case CREATED_AT_FIELD_NUMBER -> new Condition.CreatedAt(in.uint64(field));
      case WRITES_FIELD_NUMBER -> new Condition.Writes(in.uint64(field));
      case LEASE_FIELD_NUMBER -> new Condition.LeaseId(in.uint64(field));
      case VALUE_FIELD_NUMBER -> new Condition.Content(Value.wrap(in.bytes(field)));
      default ->
          throw new IllegalArgumentException("a condition needs an operand that is known here");
    };
  }
}
