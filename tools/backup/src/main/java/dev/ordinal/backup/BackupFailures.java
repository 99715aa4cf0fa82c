package dev.ordinal.backup;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.terminal.Failures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.OptionalInt;

/** Maps the failures of the verbs to the exit codes that all verbs have. */
final class BackupFailures implements Failures {
  private static final int NOT_WRITTEN = 74;

  @Override
  public OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case BackupException backup -> code(backup.kind());
      case OrdinalException store -> code(of(store.kind()));
      case IllegalArgumentException _, IOException _, ConfigRefused _ -> code(Kind.INVALID);
      case UncheckedIOException _, StorageFailure _ -> OptionalInt.of(NOT_WRITTEN);
      default -> OptionalInt.empty();
    };
  }

  private static OptionalInt code(Kind kind) {
    return OptionalInt.of(kind.exitCode());
  }

  private static Kind of(OrdinalException.Kind kind) {
    return switch (kind) {
      case UNAVAILABLE, TIMED_OUT, OVERLOADED, CLOSED, DATA_LOSS, OTHER -> Kind.UNAVAILABLE;
      case OUT_OF_RANGE -> Kind.OUT_OF_RANGE;
      case REFUSED, LEASE_ENDED -> Kind.REFUSED;
      case INVALID -> Kind.INVALID;
    };
  }
}
