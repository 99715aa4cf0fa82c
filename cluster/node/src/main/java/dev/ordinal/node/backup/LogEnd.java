package dev.ordinal.node.backup;

import dev.ordinal.server.data.Succession;
import java.util.UUID;

/** How far a replica or a backup has the store's log: through {@code slot} of {@code history}. */
public record LogEnd(UUID history, long slot) {
  /** Whether it is proved to go further. Unrelated histories prove nothing. */
  public boolean isAfter(LogEnd other) {
    return history.equals(other.history)
        ? slot > other.slot
        : Succession.replaces(history, other.history);
  }

  @Override
  public String toString() {
    return "slot %,d of history %s".formatted(slot, history);
  }
}
