package dev.ordinal.bench.system;

/** The program of a system is not on this machine; the message says how to get it. */
public final class ProgramMissing extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ProgramMissing(String message) {
    super(message);
  }
}
