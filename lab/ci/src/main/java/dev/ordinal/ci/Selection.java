package dev.ordinal.ci;

import java.nio.file.Path;

/** Chooses the tests whose source is in {@code path}, and whose tags match an expression. */
record Selection(Path path, String tags) {
  /** Reads {@code PATH=TAG-EXPRESSION}. The path is relative to {@code project}. */
  static Selection parse(Path project, String text) {
    String[] parts = text.split("=", 2);
    if (parts.length != 2) {
      throw new IllegalArgumentException(
          "'" + text + "' is no selection; write PATH=TAG-EXPRESSION, such as .=chaos");
    }
    return new Selection(project.resolve(parts[0]).normalize(), parts[1]);
  }
}
