package dev.ordinal.journal.codec;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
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
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Makes a transaction from its bytes, without message objects in between. The numbers are those of
 * the fields in transaction.proto. Methods throw {@link IllegalArgumentException} with a reason
 * that depends on the message alone; digests cover it, so the order of the checks must stay.
 */
final class TransactionDecoder {
  private final OrderedFields in;
  private @Nullable Snapshot snapshot;

  private TransactionDecoder(OrderedFields in) {
    this.in = in;
  }

  /**
   * The encoded {@code command}; null: it does not begin with a transaction.
   *
   * @throws IOException if it is not as {@link OrderedFields} wants it
   */
  static Command.@Nullable Submit decode(byte[] command) throws IOException {
    OrderedFields in = new OrderedFields(command);
    if (in.next() != 1) {
      return null;
    }
    Transaction transaction = in.message(new TransactionDecoder(in)::transaction);
    long judgedAt = in.uint64(11);
    long owner = in.fixed64(20);
    in.end();
    return new Command.Submit(transaction, judgedAt, owner);
  }

  private Transaction transaction() throws IOException {
    long session = in.uint64(1);
    long sequence = in.uint64(2);
    long acknowledgedThrough = in.uint64(3);
    long history = in.fixed64(4);
    snapshot = in.next() == 5 ? new Snapshot(history, in.uint64(5)) : null;
    return new Transaction(
        session == 0 ? Origin.NONE : new Origin(session, sequence, acknowledgedThrough),
        snapshot,
        mode((int) in.uint64(6)),
        policy((int) in.uint64(7), (int) in.uint64(8)),
        in.messages(9, this::group),
        in.messages(10, () -> new Label(in.text(1), in.text(2))));
  }

  private static Mode mode(int number) {
    return switch (number) {
      case 0 -> Mode.KEYS;
      case 1 -> Mode.JOURNAL;
      case 2 -> Mode.AFTER_PREVIOUS;
      default -> throw new IllegalArgumentException("the mode is not known here");
    };
  }

  private static Policy policy(int number, int atLeast) {
    return switch (number) {
      case 0 -> Policy.ALL;
      case 1 -> Policy.INCREMENTAL;
      case 2 -> new Policy.AtLeast(atLeast);
      default -> throw new IllegalArgumentException("the policy is not known here");
    };
  }

  private Group group() throws IOException {
    return new Group(
        in.messages(1, () -> new ReadKey(key(in.bytes(1)), at(2))),
        in.messages(2, () -> new ReadRange(range(in.bytes(1), in.bytes(2)), at(3))),
        in.messages(3, this::guard),
        in.messages(4, this::alternative));
  }

  /** A read says at which order ID it was made; otherwise it was made at the snapshot. */
  private long at(int field) throws IOException {
    if (snapshot == null) {
      throw new IllegalArgumentException("a transaction with reads needs a read_order, was none");
    }
    return in.next() == field ? in.uint64(field) : snapshot.order();
  }

  private Alternative alternative() throws IOException {
    return new Alternative(in.messages(1, this::guard), in.messages(2, this::operation));
  }

  private Guard guard() throws IOException {
    byte[] bytes = in.bytes(1);
    if (in.next() == 6) {
      return new Guard.LeaseAlive(in.uint64(6));
    }
    Key key = key(bytes);
    return switch (in.next()) {
      case 2 -> in.uint64(2) != 0 ? new Guard.Exists(key) : new Guard.Absent(key);
      case 3 -> new Guard.ValueEquals(key, Value.wrap(in.bytes(3)));
      case 4 -> new Guard.CounterAtLeast(key, in.sint64(4));
      case 5 -> new Guard.CounterAtMost(key, in.sint64(5));
      default -> throw new IllegalArgumentException("a guard needs a condition that is known here");
    };
  }

  /** An operation but for its last field. */
  private interface Kind {
    Operation with(boolean blind);
  }

  private Operation operation() throws IOException {
    byte[] key = in.bytes(1);
    Kind kind =
        switch (in.next()) {
          case 2 -> in.message(() -> put(key(key), Value.wrap(in.bytes(1)), tenure()));
          case 3 -> in.message(() -> blind -> new Operation.Delete(key(key), blind));
          case 4 -> in.message(() -> deleteRange(range(key, in.bytes(1))));
          case 5 -> in.message(() -> always(new Operation.Add(key(key), in.sint64(1))));
          case 6 -> in.message(() -> createCounter(key, in.sint64(1), bounds(2, 3)));
          case 7 -> in.message(() -> setBounds(key, bounds(1, 2)));
          case 8 ->
              in.message(() -> always(new Operation.Claim(key(key), in.sint64(1), in.uint64(2))));
          default ->
              throw new IllegalArgumentException("an operation needs a kind that is known here");
        };
    return kind.with(in.uint64(15) != 0);
  }

  private static Kind put(Key key, Value value, Tenure tenure) {
    return blind -> new Operation.Put(key, value, blind, tenure);
  }

  private static Kind deleteRange(KeyRange range) {
    return blind -> new Operation.DeleteRange(range, blind);
  }

  private static Kind createCounter(byte[] key, long initial, Bounds bounds) {
    return blind -> new Operation.CreateCounter(key(key), initial, bounds, blind);
  }

  private static Kind setBounds(byte[] key, Bounds bounds) {
    return blind -> new Operation.SetBounds(key(key), bounds, blind);
  }

  private static Kind always(Operation operation) {
    return _ -> operation;
  }

  private Bounds bounds(int low, int high) throws IOException {
    return new Bounds(in.sint64(low), in.sint64(high));
  }

  private Tenure tenure() throws IOException {
    return switch (in.next()) {
      case 2 -> new Tenure.Leased(in.uint64(2));
      case 3 -> new Tenure.Limited(in.uint64(3));
      default -> Tenure.FOREVER;
    };
  }

  private static Key key(byte[] bytes) {
    if (bytes.length == 0) {
      throw new IllegalArgumentException("a key needs at least 1 byte, was empty");
    }
    return Key.wrap(bytes);
  }

  private static KeyRange range(byte[] start, byte[] end) {
    return new KeyRange(Key.wrap(start), end.length == 0 ? null : Key.wrap(end));
  }
}
