package dev.ordinal.local;

import java.nio.file.Path;

/** A replica exited before its cluster was ready. The message has its last line of output. */
public final class ReplicaEnded extends RuntimeException {
  private final int exitCode;

  ReplicaEnded(int node, int exitCode, String lastWords, Path output) {
    super(
        "replica %d ended with exit code %d: %s (full log: %s)"
            .formatted(node, exitCode, lastWords, output));
    this.exitCode = exitCode;
  }

  /** Of {@code ordinal server}, see docs/reference/errors.md. */
  public int exitCode() {
    return exitCode;
  }
}
