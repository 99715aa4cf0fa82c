package dev.ordinal.cli;

import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.local.ReplicaEnded;
import dev.ordinal.local.StoreNotReady;
import dev.ordinal.terminal.ExpectedFailure;
import dev.ordinal.terminal.Failures;
import java.io.IOException;
import java.util.OptionalInt;

/** Maps the failures of verbs to an {@link ExitCode}. */
public final class StoreFailures implements Failures {
  @Override
  public OptionalInt exitCode(Exception failure) {
    if (failure instanceof ExpectedFailure expected) {
      return OptionalInt.of(expected.exitCode());
    }
    ExitCode code =
        switch (failure) {
          case OrdinalException store -> of(store.kind());
          case IllegalArgumentException _, IOException _ -> ExitCode.USAGE;
          case Printer.OutputLost _ -> ExitCode.OUTPUT_LOST;
          case ReplicaEnded ended when ended.exitCode() == ExitCode.USAGE.code() -> ExitCode.USAGE;
          case ReplicaEnded _, StoreNotReady _, StoreFailure _ -> ExitCode.UNAVAILABLE;
          default -> ExitCode.INTERNAL;
        };
    return code == ExitCode.INTERNAL ? OptionalInt.empty() : OptionalInt.of(code.code());
  }

  private static ExitCode of(OrdinalException.Kind kind) {
    return switch (kind) {
      case UNAVAILABLE, TIMED_OUT, OVERLOADED, CLOSED -> ExitCode.UNAVAILABLE;
      case OUT_OF_RANGE -> ExitCode.OUT_OF_RANGE;
      case REFUSED, LEASE_ENDED -> ExitCode.REFUSED;
      case INVALID -> ExitCode.USAGE;
      case DATA_LOSS, OTHER -> ExitCode.INTERNAL;
    };
  }
}
