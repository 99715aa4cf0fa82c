package dev.ordinal.server.wiring;

import dev.ordinal.server.data.Part;
import java.util.UUID;

/** Lets a running server request its own restart. Never blocks; safe from any thread. */
public interface Restarter {
  /** Restarts to install a downloaded snapshot. */
  void restartForSnapshot();

  /** Marks {@code part} of the data directory as damaged, and restarts to repair it. */
  void restartToRepair(Part part, String why);

  /** Stops for good if a recovery of this server's history has led to {@code other}. */
  void stopIfReplacedBy(UUID other);
}
