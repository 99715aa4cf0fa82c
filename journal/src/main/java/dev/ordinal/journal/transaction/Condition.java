package dev.ordinal.journal.transaction;

/**
 * A comparison of a key, or of every key of a range, with an operand. It reads as "the key's
 * property is {@code comparison} the operand", and sees the state before its transaction.
 *
 * <p>The numbers of a missing key are 0, and an empty range counts as one missing key. A missing
 * key and a counter fail every comparison of {@link Content}.
 */
public record Condition(Scope scope, Comparison comparison, Operand operand) {
  /** The keys that are compared. */
  public sealed interface Scope {}

  public record OneKey(Key key) implements Scope {}

  public record EveryKey(KeyRange range) implements Scope {}

  /** Numbers are compared as signed, and values as unsigned bytes in lexicographic order. */
  public enum Comparison {
    EQUAL,
    NOT_EQUAL,
    LESS,
    GREATER
  }

  /** Which property of the key is compared, and with what. */
  public sealed interface Operand {}

  /** The order ID of its last write. */
  public record ModifiedAt(long order) implements Operand {}

  /** The order ID that created it. */
  public record CreatedAt(long order) implements Operand {}

  /** The number of its writes, including the creation. */
  public record Writes(long count) implements Operand {}

  /** Its lease: 0 for none, negative for a time to live. */
  public record LeaseId(long lease) implements Operand {}

  /** Its value. */
  public record Content(Value value) implements Operand {}
}
