package dev.ordinal.client;

import org.jspecify.annotations.Nullable;

/** The base class of the exceptions that report a failed request to the store. */
public abstract sealed class StoreException extends RuntimeException
    permits NotCommittedException, OrdinalException {
  private static final long serialVersionUID = 1L;

  StoreException(String message) {
    super(message);
  }

  StoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
