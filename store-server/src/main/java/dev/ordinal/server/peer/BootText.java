package dev.ordinal.server.peer;

import com.google.common.base.Splitter;
import dev.ordinal.consensus.disk.Boot;
import java.util.List;

/**
 * A boot in a line of a file: its count, its process, and a write group. Releases before 0.9 wrote
 * no group.
 */
final class BootText {
  private BootText() {}

  static String of(Boot boot) {
    return boot.boot() + " " + boot.process() + " " + boot.foundGroup();
  }

  /** Throws {@link IllegalArgumentException} if {@code text} is no boot. */
  static Boot parse(String text) {
    List<Long> numbers = Splitter.on(' ').splitToStream(text).map(Long::valueOf).toList();
    if (numbers.size() < 2) {
      throw new IllegalArgumentException("a boot needs a count and a process, was: " + text);
    }
    return new Boot(
        numbers.get(0), numbers.get(1), numbers.size() > 2 ? numbers.get(2) : Boot.UNKNOWN);
  }
}
