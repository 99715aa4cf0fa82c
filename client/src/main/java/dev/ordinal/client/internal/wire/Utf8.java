package dev.ordinal.client.internal.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.common.Printable;
import java.nio.charset.StandardCharsets;

/** Encodes text as UTF-8, strictly. */
public final class Utf8 {
  private Utf8() {}

  /**
   * Encodes {@code text}. An unpaired surrogate is refused, because it would be stored as a
   * question mark.
   */
  public static ByteString of(String text) {
    return UnsafeByteOperations.unsafeWrap(array(text));
  }

  /** The same as a new array. */
  public static byte[] array(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        int letter = text.codePointAt(i);
        if (!Character.isSupplementaryCodePoint(letter)) {
          throw new IllegalArgumentException(
              "unpaired surrogate U+%04X at index %d of '%s'"
                  .formatted(letter, i, Printable.of(text)));
        }
        i++;
      }
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
