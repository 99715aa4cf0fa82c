package dev.ordinal.server.config;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Invalid configuration. The message names the setting, its value, and what is allowed. */
public final class ConfigRefused extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  public ConfigRefused(@Nullable String message) {
    super(message);
  }
}
