package dev.ordinal.client;

import dev.ordinal.common.Internal;

/**
 * The view that the body of {@link OrdinalClient#transact} works on. Reads come from one snapshot
 * and join the read set, scans as whole ranges. Writes are buffered and committed when the body
 * returns.
 *
 * <p>Read first, and then write. A read throws {@link IllegalStateException} if the body has
 * written its key, or a key of its range. That includes the candidates of a demand, and the pools
 * to which a write returns allocations. A write after the body has ended throws it too.
 */
public interface TransactionView extends ReadView, Writes<TransactionView> {
  /** Adds a label, which the journal stores with the record. */
  TransactionView label(String name, String value);

  /**
   * Makes the further reads of written keys return their rows from before the transaction.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag.
  void allowReadsOfOldState();
}
