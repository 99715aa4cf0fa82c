package dev.ordinal.journal.codec;

import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.pool.Amounts;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses amounts, and remembers recent ones. Tasks come in few sizes, and each size is read when a
 * task is placed, when it ends, and at checkpoints. No result depends on what is remembered.
 */
public final class RecentAmounts {
  private static final int TEXT_BYTES_MAX = 128;

  /** By the hash of their text. Threads may race, because amounts have only final fields. */
  private static final @Nullable Amounts[] RECENT = new Amounts[1 << 10];

  private RecentAmounts() {}

  /** As {@link Amounts#parse}, for a part of {@code bytes}. */
  public static Amounts parse(byte[] bytes, int from, int until) {
    if (until - from > TEXT_BYTES_MAX) {
      return Amounts.parse(Arrays.copyOfRange(bytes, from, until));
    }
    int place = KeyIndex.hash(bytes, from, until - from) & (RECENT.length - 1);
    Amounts known = RECENT[place];
    if (known != null && Arrays.equals(known.text(), 0, known.text().length, bytes, from, until)) {
      return known;
    }
    Amounts parsed = Amounts.parse(Arrays.copyOfRange(bytes, from, until));
    // Terms of 0 are not in the text, but count against limits.
    if (parsed.writtenTerms() == parsed.dimensions()) {
      RECENT[place] = parsed;
    }
    return parsed;
  }
}
