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

  /** What the connections of clients may hold. */
  public MemoryLimits clients() {
    return switch (this) {
      case SMALL -> MemoryLimits.SMALL;
      case LARGE -> MemoryLimits.LARGE;
    };
  }

  /** Threads for the sockets of clients. Each may exceed the bounds for answers by one answer. */
  public int clientThreads(int processors) {
    int threadsMax =
        switch (this) {
          case SMALL -> 4;
          case LARGE -> 16;
        };
    return Math.clamp(processors / 2, 1, threadsMax);
  }

  /** As options, files and peers spell it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public StateMemory memory() {
    return switch (this) {
      case SMALL -> StateMemory.SMALL;
      case LARGE -> StateMemory.LARGE;
    };
  }

  /** Fixed when the cluster is formatted: verdicts depend on it, on every replica alike. */
  public Horizon.Limits horizon() {
    return switch (this) {
      case SMALL -> Horizon.Limits.SMALL;
      case LARGE -> Horizon.Limits.STANDARD;
    };
  }
}
