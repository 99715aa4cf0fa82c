package dev.ordinal.bench.system;

/** A system did not start, or did not do what it was asked; the message says what is known. */
public final class SystemFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SystemFailure(String message) {
    super(message);
  }
}
