package dev.ordinal.manager.program;

import dev.ordinal.common.Internal;

/** A command has lost its manager or its store after it may have changed something. */
@Internal
public final class UnknownEffectException extends RuntimeException {
  public static final String ADVICE =
      "all or part of the command may have taken effect, so check before you repeat it";

  private static final long serialVersionUID = 1L;

  public UnknownEffectException(Exception cause) {
    super(String.valueOf(cause.getMessage()).replaceFirst("\\.$", "") + "; " + ADVICE, cause);
  }
}
