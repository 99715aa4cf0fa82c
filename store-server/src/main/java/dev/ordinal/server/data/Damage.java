package dev.ordinal.server.data;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A part of the data directory is corrupt or missing. */
public final class Damage extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  private final Part part;

  Damage(Part part, String message) {
    this(part, message, null);
  }

  Damage(Part part, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.part = part;
  }

  public Part part() {
    return part;
  }
}
