package dev.ordinal.manager;

import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.terminal.Extent;

/** Formats the ID of a task or instance for a table. */
final class IdCell {
  private IdCell() {}

  static String of(String id) {
    return Extent.ofText().choose(id, Phrases.shortId(id));
  }
}
