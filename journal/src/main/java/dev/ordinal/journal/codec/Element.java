package dev.ordinal.journal.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.ordinal.journal.transaction.Limits;

/**
 * A kind of repeated element in a transaction, with its limit. Two bytes on the wire can become a
 * hundred in memory, so a decoder must never build more of them than that.
 */
enum Element {
  GROUP("groups", Limits.STANDARD.groupsMax()),
  LABEL("labels", Limits.LABELS_MAX),
  READ_KEY("read keys", Limits.STANDARD.partsMax()),
  GUARD("guards", Limits.STANDARD.partsMax()),
  ALTERNATIVE("alternatives", Limits.STANDARD.partsMax()),
  OPERATION("operations", Limits.STANDARD.operationsMax()),
  RANGE("ranges", Limits.STANDARD.rangesMax()),
  STEP("steps", Limits.STANDARD.operationsMax()),
  CONDITION("conditions", Limits.STANDARD.partsMax()),
  DEMAND("demands", Limits.CANDIDATES_MAX),
  CANDIDATE("candidates", Limits.CANDIDATES_MAX),
  POOL_LABEL("labels of pools", Limits.POOL_LABEL_CHANGES_MAX);

  static final int KINDS = values().length;

  /**
   * The elements of a command up to this size are not counted. Each takes at least two bytes, so
   * they can only exceed the limit on labels, which is checked again after decoding.
   */
  static final int UNCOUNTED_BYTES_MAX = 2 * GROUP.limit;

  private final String plural;
  private final int limit;

  Element(String plural, int limit) {
    this.plural = plural;
    this.limit = limit;
  }

  int limit() {
    return limit;
  }

  /** The rule that counts this kind in {@code fields}. */
  ElementLimits.Rule in(FieldDescriptor... fields) {
    return ElementLimits.Rule.of(plural, limit, fields);
  }
}
