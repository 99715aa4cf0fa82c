package dev.ordinal.cli.verb;

import dev.ordinal.common.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that a verb reads as a whole. */
final class Input {
  private static final String STANDARD_INPUT = "-";

  private Input() {}

  /**
   * Reads the file {@code name}, or standard input for {@code -}. It reads at most {@code
   * bytesMax}, even from an endless pipe or device.
   *
   * @param what names the content in the error for a longer file
   */
  static byte[] read(String name, int bytesMax, String what) throws IOException {
    try (InputStream in =
        name.equals(STANDARD_INPUT) ? System.in : Files.newInputStream(Path.of(name))) {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        throw new IllegalArgumentException(
            "%s has at most %,d bytes, and %s holds more"
                .formatted(what, bytesMax, Printable.of(name)));
      }
      return bytes;
    }
  }
}
