package dev.ordinal.manager.program;

import dev.ordinal.common.Internal;
import dev.ordinal.terminal.InterruptHook;

/** A command has lost its manager or its store after it may have changed something. */
@Internal
public final class UnknownEffectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnknownEffectException(Exception cause) {
    super(
        String.valueOf(cause.getMessage()).replaceFirst("\\.$", "") + "; " + InterruptHook.ADVICE,
        cause);
  }
}
