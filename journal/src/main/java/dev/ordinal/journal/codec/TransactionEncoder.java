package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Condition.Comparison;
import dev.ordinal.proto.store.v1.Mode;

/**
 * Writes a transaction as protobuf would, but without its builders, which took a fifth of the
 * placer's time. The fields go from the last to the first, and have the numbers of
 * transaction.proto.
 */
final class TransactionEncoder {
  private static final int BYTES_OF_GROUP = 256;

  private TransactionEncoder() {}

  /** A {@code Command} that has only its transaction. */
  static ByteString command(Transaction transaction) {
    FieldWriter out = new FieldWriter(BYTES_OF_GROUP * (1 + transaction.groups().size()));
    out.message(1, transaction, TransactionEncoder::transaction);
    return out.written();
  }

  private static void transaction(FieldWriter out, Transaction transaction) {
    out.messages(11, transaction.steps(), TransactionEncoder::step);
    out.messages(10, transaction.labels(), TransactionEncoder::label);
    out.messages(9, transaction.groups(), TransactionEncoder::group);
    if (transaction.policy() instanceof Policy.AtLeast(int count)) {
      out.uint64(8, Integer.toUnsignedLong(count));
    }
    out.uint64(
        7,
        switch (transaction.policy()) {
          case Policy.All() -> dev.ordinal.proto.store.v1.Policy.ALL_VALUE;
          case Policy.Incremental() -> dev.ordinal.proto.store.v1.Policy.INCREMENTAL_VALUE;
          case Policy.AtLeast _ -> dev.ordinal.proto.store.v1.Policy.AT_LEAST_VALUE;
        });
    out.uint64(6, Mode.valueOf(transaction.mode().name()).getNumber());
    if (transaction.snapshot() != null) {
      out.uint64(5, transaction.snapshot().order());
      out.fixed64(4, transaction.snapshot().history());
    }
    out.uint64(3, transaction.origin().acknowledgedThrough());
    out.uint64(2, transaction.origin().sequence());
    out.uint64(1, transaction.origin().session());
  }

  private static void label(FieldWriter out, Label label) {
    out.string(2, label.value());
    out.string(1, label.name());
  }

  private static void group(FieldWriter out, Group group) {
    out.messages(4, group.alternatives(), TransactionEncoder::alternative);
    out.messages(3, group.guards(), TransactionEncoder::guard);
    out.messages(2, group.readRanges(), TransactionEncoder::readRange);
    out.messages(1, group.readKeys(), TransactionEncoder::readKey);
  }

  private static void readKey(FieldWriter out, ReadKey read) {
    out.uint64(2, read.at());
    out.bytes(1, read.key().bytes());
  }

  private static void readRange(FieldWriter out, ReadRange read) {
    out.uint64(3, read.at());
    OperationEncoder.range(out, read.range());
  }

  private static void alternative(FieldWriter out, Alternative alternative) {
    out.messages(2, alternative.operations(), OperationEncoder::write);
    out.messages(1, alternative.guards(), TransactionEncoder::guard);
  }

  private static void guard(FieldWriter out, Guard guard) {
    switch (guard) {
      case Guard.Exists _ -> out.bool(2, true);
      case Guard.Absent _ -> out.bool(2, false);
      case Guard.ValueEquals(_, Value value) -> out.bytes(3, value.bytes());
      case Guard.CounterAtLeast(_, long bound) -> out.sint64(4, bound);
      case Guard.CounterAtMost(_, long bound) -> out.sint64(5, bound);
      case Guard.LeaseAlive(long lease) -> out.uint64(6, lease);
    }
    if (guard instanceof Guard.OnKey onKey) {
      out.bytes(1, onKey.key().bytes());
    }
  }

  private static void step(FieldWriter out, Step step) {
    switch (step) {
      case Operation operation -> out.message(1, operation, OperationEncoder::write);
      case Step.Update update -> out.message(2, update, TransactionEncoder::update);
      case Step.Branch branch -> out.message(3, branch, TransactionEncoder::branch);
    }
  }

  private static void branch(FieldWriter out, Step.Branch branch) {
    out.messages(3, branch.otherwise(), TransactionEncoder::step);
    out.messages(2, branch.then(), TransactionEncoder::step);
    out.messages(1, branch.conditions(), TransactionEncoder::condition);
  }

  private static void update(FieldWriter out, Step.Update update) {
    switch (update.tenure()) {
      case null -> {}
      case Tenure.Forever() -> out.enclose(5, out.length());
      case Tenure.Leased(long lease) -> out.uint64(3, lease);
      case Tenure.Limited(long ttlMillis) -> out.uint64(4, ttlMillis);
    }
    if (update.value() != null) {
      out.bytes(2, update.value().bytes());
    }
    out.bytes(1, update.key().bytes());
  }

  private static void condition(FieldWriter out, Condition condition) {
    switch (condition.operand()) {
      case Condition.ModifiedAt(long order) -> out.uint64(4, order);
      case Condition.CreatedAt(long order) -> out.uint64(5, order);
      case Condition.Writes(long count) -> out.uint64(6, count);
      case Condition.LeaseId(long lease) -> out.uint64(7, lease);
      case Condition.Content(Value value) -> out.bytes(8, value.bytes());
    }
    out.uint64(3, Comparison.valueOf(condition.comparison().name()).getNumber());
    switch (condition.scope()) {
      case Condition.OneKey(Key key) -> out.bytes(1, key.bytes());
      case Condition.EveryKey(KeyRange range) -> OperationEncoder.range(out, range);
    }
  }
}
