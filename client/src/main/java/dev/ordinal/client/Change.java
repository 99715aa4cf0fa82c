package dev.ordinal.client;

import org.jspecify.annotations.Nullable;

/**
 * What a transaction did to one key.
 *
 * @param row the key's new version; null if it was deleted
 * @param priorOrder the transaction that changed the key before; {@link OrderId#NONE} if the key
 *     did not exist
 */
public record Change(Key key, @Nullable Row row, OrderId priorOrder) {
  /** Whether the key was deleted. */
  public boolean isDeletion() {
    return row == null;
  }

  /**
   * The {@link Row#content} of the new version; null if the key was deleted.
   *
   * @throws IllegalStateException if the row {@linkplain Row#hasContent has no content}
   */
  public @Nullable Content content() {
    return row == null ? null : row.content();
  }
}
