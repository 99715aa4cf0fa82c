package dev.ordinal.server.wiring;

import dev.ordinal.server.data.Part;

/** Lets a running server request its own restart. Never blocks; safe from any thread. */
public interface Restarter {
  /** Restarts to install a downloaded snapshot. */
  void restartForSnapshot();

  /** Marks {@code part} of the data directory as damaged, and restarts to repair it. */
  void restartToRepair(Part part, String why);
}
