package dev.ordinal.manager.secrets;

import com.google.errorprone.annotations.FormatMethod;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A secret is missing, malformed or cannot be decrypted. The message never contains its value. */
public final class UnusableSecretException extends IOException {
  private static final long serialVersionUID = 1L;

  @FormatMethod
  UnusableSecretException(String message, @Nullable Object... words) {
    super(message.formatted(words));
  }
}
