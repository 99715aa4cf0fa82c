package dev.ordinal.manager.protocol;

import dev.ordinal.manager.model.EcsException;

/** The size of a terminal, in characters. */
public record TerminalSize(int columns, int rows) {
  public TerminalSize {
    if (Math.min(columns, rows) < 1 || Math.max(columns, rows) > Short.MAX_VALUE) {
      throw EcsException.client("A terminal cannot have %d columns and %d rows.", columns, rows);
    }
  }
}
