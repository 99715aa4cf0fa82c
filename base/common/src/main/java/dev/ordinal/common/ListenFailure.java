package dev.ordinal.common;

import java.io.Serial;

/**
 * An address of this machine cannot be listened on, or dialled from; the message names it and says
 * what to do.
 */
public final class ListenFailure extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  public ListenFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
