package dev.ordinal.consensus.log;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** Small text files whose last line is a checksum. */
public final class SealedText {
  private static final String CHECKSUM = "checksum ";

  private SealedText() {}

  /** Appends the checksum line to {@code body}, which must end with a newline. */
  public static String seal(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return "%s%s%08x\n".formatted(body, CHECKSUM, crc.getValue());
  }

  /** The body; throws {@link IllegalArgumentException} if {@link #seal} did not make it so. */
  public static String open(String sealed) {
    if (!isSealed(sealed)) {
      throw new IllegalArgumentException("the checksum is wrong or missing");
    }
    return sealed.substring(0, sealed.lastIndexOf(CHECKSUM));
  }

  static boolean isSealed(String text) {
    int end = text.lastIndexOf(CHECKSUM);
    return end >= 0 && text.equals(seal(text.substring(0, end)));
  }
}
