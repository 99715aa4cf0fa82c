package dev.ordinal.cli.undo;

import dev.ordinal.client.Content;
import dev.ordinal.client.LeasedRow;
import org.jspecify.annotations.Nullable;

/**
 * What a key holds, and for how long.
 *
 * @param lease as in {@link LeasedRow}
 */
public record KeyContent(Content content, long lease) {
  public static KeyContent permanent(Content content) {
    return new KeyContent(content, LeasedRow.NO_LEASE);
  }

  /** Null for a key that does not exist. */
  public static @Nullable KeyContent of(@Nullable LeasedRow row) {
    return row == null ? null : new KeyContent(row.row().content(), row.lease());
  }

  public boolean isPermanent() {
    return lease == LeasedRow.NO_LEASE;
  }

  public boolean hasLease() {
    return lease > 0;
  }

  public boolean hasTimeToLive() {
    return lease < 0;
  }

  /** Two times to live are the same, because a row does not tell their length. */
  boolean isSameAs(@Nullable KeyContent other) {
    return other != null
        && content.equals(other.content)
        && (lease == other.lease || (hasTimeToLive() && other.hasTimeToLive()));
  }
}
