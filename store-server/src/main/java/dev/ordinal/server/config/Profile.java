package dev.ordinal.server.config;

import dev.ordinal.journal.validation.Horizon;
import java.util.Locale;

/** The size of a store's conflict window, and the least memory that a replica needs for it. */
public enum Profile {
  SMALL(512),
  LARGE(2_048);

  private final int memoryMib;

  Profile(int memoryMib) {
    this.memoryMib = memoryMib;
  }

  int memoryMib() {
    return memoryMib;
  }

  /** The name in options, files and the peer handshake. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The size of the conflict window. Outcomes depend on it, so it is fixed when the cluster is
   * formatted.
   */
  public Horizon.Limits horizon() {
    return switch (this) {
      case SMALL -> Horizon.Limits.SMALL;
      case LARGE -> Horizon.Limits.STANDARD;
    };
  }
}
