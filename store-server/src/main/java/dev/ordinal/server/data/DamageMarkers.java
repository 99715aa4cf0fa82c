package dev.ordinal.server.data;

import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Marker files that record which part of the data directory is damaged, and why. The code that
 * detects damage writes a marker and stops the server. The next start runs {@link Repair}, even
 * after a crash in between.
 */
public final class DamageMarkers {
  private final Path dir;

  public DamageMarkers(Path dir) {
    this.dir = dir;
  }

  /** Durable when this returns. */
  public synchronized void note(Part part, String why) {
    Folders.replace(file(part), why + "\n");
  }

  /** Why {@code part} is marked as damaged; null if it is not. */
  @Nullable String about(Part part) {
    return Folders.read(file(part), String::strip).orElse(null);
  }

  /** Removes the marker after {@code part} was repaired. */
  void settle(Part part) throws IOException {
    Files.deleteIfExists(file(part));
  }

  private Path file(Part part) {
    return dir.resolve("doubt." + part.name().toLowerCase(Locale.ROOT));
  }
}
