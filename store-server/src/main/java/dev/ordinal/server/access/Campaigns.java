package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The winner of an election also writes the row {@code ordinal/campaign/ID/KEY}, where {@code ID}
 * is any 16 characters and {@code KEY} is the key of the election. A right on {@code KEY} holds for
 * that row too, so an election takes no right outside its own prefix.
 */
final class Campaigns {
  private static final byte[] PREFIX = "ordinal/campaign/".getBytes(StandardCharsets.US_ASCII);
  private static final int ID_BYTES = 16;
  private static final int KEY_START = PREFIX.length + ID_BYTES + 1;

  private Campaigns() {}

  /** The same right on the key of the election; empty unless {@code need} is for one such row. */
  static Optional<RequiredRight> onElection(RequiredRight need) {
    Key row = need.range().start();
    byte[] bytes = row.bytes();
    boolean isCampaign =
        bytes.length > KEY_START
            && Arrays.equals(bytes, 0, PREFIX.length, PREFIX, 0, PREFIX.length)
            && bytes[KEY_START - 1] == '/'
            && need.range().equals(KeyRange.of(row));
    if (!isCampaign) {
      return Optional.empty();
    }
    Key election = Key.wrap(Arrays.copyOfRange(bytes, KEY_START, bytes.length));
    return Optional.of(RequiredRight.of(need.right(), election));
  }
}
