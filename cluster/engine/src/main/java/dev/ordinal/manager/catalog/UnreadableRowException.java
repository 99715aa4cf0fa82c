package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;

/** A row that was asked for by name exists, but does not hold its record. */
@Internal
public final class UnreadableRowException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnreadableRowException(String key, String problem, RuntimeException cause) {
    super("the row %s is unreadable: %s".formatted(key, problem), cause);
  }
}
