package dev.ordinal.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of a key, or of every key of a range, with an operand. It chooses the path of a
 * {@link ConditionalTransaction}, and sees the state before that transaction.
 *
 * <pre>{@code
 * Condition.on(key).modifiedAt(EQUAL, row.modifiedAt())
 * Condition.onEvery(jobs).value(EQUAL, Value.of("done"))
 * }</pre>
 *
 * <p>The numbers of a missing key are 0, and an empty range counts as one missing key. A missing
 * key and a counter fail every comparison of values.
 */
public final class Condition {
  private final dev.ordinal.proto.store.v1.Condition message;

  private Condition(dev.ordinal.proto.store.v1.Condition.Builder message) {
    this.message = message.build();
  }

  /** Begins a condition on one key. */
  public static Subject on(Key key) {
    return new Subject(key.bytes(), null);
  }

  /**
   * Begins a condition that must hold for every key of {@code range}. The store reads the keys in
   * order until one fails. It refuses a transaction whose conditions would visit more than 131,072
   * keys of ranges , or read more than 32 MiB.
   */
  public static Subject onEvery(KeyRange range) {
    Key end = range.end();
    return new Subject(range.start().bytes(), end == null ? ByteString.EMPTY : end.bytes());
  }

  dev.ordinal.proto.store.v1.Condition message() {
    return message;
  }

  @Override
  public String toString() {
    return "Condition["
        + TextFormat.printer().emittingSingleLine(true).printToString(message).strip()
        + "]";
  }

  /** How a key's property must relate to the operand: {@code LESS} means that it is less. */
  public enum Comparison {
    EQUAL,
    NOT_EQUAL,
    LESS,
    GREATER
  }

  /** The keys of a condition. Each method completes the condition. */
  public static final class Subject {
    private final ByteString key;
    private final @Nullable ByteString rangeEnd;

    private Subject(ByteString key, @Nullable ByteString rangeEnd) {
      this.key = key;
      this.rangeEnd = rangeEnd;
    }

    /** The key exists, or the range has a key. On a range this reads all its keys. */
    public Condition exists() {
      return writes(Comparison.GREATER, 0);
    }

    /** The key does not exist, or the range is empty. This reads at most one key. */
    public Condition absent() {
      return writes(Comparison.EQUAL, 0);
    }

    /** Compares the order ID of the key's last write. */
    public Condition modifiedAt(Comparison comparison, OrderId order) {
      return new Condition(message(comparison).setModifiedAt(order.value()));
    }

    /** Compares the order ID that created the key. */
    public Condition createdAt(Comparison comparison, OrderId order) {
      return new Condition(message(comparison).setCreatedAt(order.value()));
    }

    /** Compares the number of writes to the key, including its creation. */
    public Condition writes(Comparison comparison, long count) {
      return new Condition(message(comparison).setWrites(count));
    }

    /** Compares the key's {@link Lease#id}, which is 0 for none and negative for a time to live. */
    public Condition lease(Comparison comparison, long lease) {
      return new Condition(message(comparison).setLease(lease));
    }

    /** Compares the key's value, as unsigned bytes in lexicographic order. */
    public Condition value(Comparison comparison, Value value) {
      return new Condition(message(comparison).setValue(value.bytes()));
    }

    private dev.ordinal.proto.store.v1.Condition.Builder message(Comparison comparison) {
      var message =
          dev.ordinal.proto.store.v1.Condition.newBuilder()
              .setKey(key)
              .setComparison(
                  dev.ordinal.proto.store.v1.Condition.Comparison.valueOf(comparison.name()));
      return rangeEnd == null ? message : message.setRangeEnd(rangeEnd);
    }
  }
}
