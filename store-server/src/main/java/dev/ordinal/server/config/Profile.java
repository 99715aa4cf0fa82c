package dev.ordinal.server.config;

import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.server.memory.MemoryLimits;
import java.util.Locale;

/** How much memory a replica may take. */
public enum Profile {
  SMALL(512, 192, 48),
  LARGE(2_048, 1_024, 128);

  private final int residentMib;
  private final int heapMib;
  private final int directMib;

  /** The launcher {@code ordinal} gives a replica at least this heap and this direct memory. */
  Profile(int residentMib, int heapMib, int directMib) {
    this.residentMib = residentMib;
    this.heapMib = heapMib;
    this.directMib = directMib;
  }

  int residentMib() {
    return residentMib;
  }

  int heapMib() {
    return heapMib;
  }

  int directMib() {
    return directMib;
  }

  /** The memory limits for client connections. */
  public MemoryLimits clients() {
    return switch (this) {
      case SMALL -> MemoryLimits.SMALL;
      case LARGE -> MemoryLimits.LARGE;
    };
  }

  /** The number of event loops for clients. Each may exceed the reply limits by one reply. */
  public int clientThreads(int processors) {
    int threadsMax =
        switch (this) {
          case SMALL -> 4;
          case LARGE -> 16;
        };
    return Math.clamp(processors / 2, 1, threadsMax);
  }

  /** The name in options, files and the peer handshake. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public StateMemory memory() {
    return switch (this) {
      case SMALL -> StateMemory.SMALL;
      case LARGE -> StateMemory.LARGE;
    };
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
