package dev.ordinal.server.backup;

import java.io.Serial;

/** A backup cannot give the state that was asked for. The message is for the operator. */
public final class BackupRefused extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  BackupRefused(String message) {
    super(message);
  }

  BackupRefused(String message, Throwable cause) {
    super(message, cause);
  }
}
