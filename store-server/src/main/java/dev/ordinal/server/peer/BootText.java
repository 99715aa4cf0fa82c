package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;

/**
 * A boot in a line of a file: its count and its process. {@link GroupsFile} has its write group.
 */
final class BootText {
  private BootText() {}

  static String of(Boot boot) {
    return boot.boot() + " " + boot.process();
  }

  /** Throws {@link IllegalArgumentException} if {@code text} is no boot. */
  static Boot parse(String text) {
    int space = text.indexOf(' ');
    return new Boot(
        Long.parseLong(text.substring(0, space)), Long.parseLong(text.substring(space + 1)));
  }
}
