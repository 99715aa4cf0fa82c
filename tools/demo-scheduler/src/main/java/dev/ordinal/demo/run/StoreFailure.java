package dev.ordinal.demo.run;

import org.jspecify.annotations.Nullable;

/** The store did not answer, or takes no more writes. */
public final class StoreFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StoreFailure(@Nullable String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
