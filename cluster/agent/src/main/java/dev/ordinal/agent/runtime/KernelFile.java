package dev.ordinal.agent.runtime;

import com.google.common.base.CharMatcher;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The text of a small file of the kernel, with one number or with a name and a number a line. */
record KernelFile(String text) {
  static KernelFile read(Path file) throws IOException {
    // A stream costs less than a channel, and an interrupt does not close it.
    try (InputStream in = new FileInputStream(file.toFile())) {
      return new KernelFile(
          new String(in.readNBytes(Integer.MAX_VALUE), StandardCharsets.ISO_8859_1));
    }
  }

  long number() throws IOException {
    return numberFrom(0);
  }

  /** Returns the number in the line that begins with {@code name}, which includes its separator. */
  long number(String name) throws IOException {
    int line = text.startsWith(name) ? 0 : text.indexOf("\n" + name);
    if (line < 0) {
      throw new IOException("the kernel does not report " + name);
    }
    return numberFrom(line + name.length());
  }

  private long numberFrom(int index) throws IOException {
    CharMatcher digit = CharMatcher.inRange('0', '9');
    int start = digit.indexIn(text, index);
    if (start < 0) {
      throw new IOException("the kernel reports no number");
    }
    int end = digit.negate().indexIn(text, start);
    return Long.parseLong(text, start, end < 0 ? text.length() : end, 10);
  }
}
