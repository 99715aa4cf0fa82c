package dev.ordinal.console.server;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.terminal.Failures;
import java.io.IOException;
import java.util.OptionalInt;
import picocli.CommandLine;

/** The exit codes of the console: 2 for wrong arguments, 3 without a store, and otherwise 1. */
final class ConsoleFailures implements Failures {
  private static final int FAILED = 1;
  private static final int WRONG_ARGUMENTS = 2;
  private static final int NO_STORE = 3;

  @Override
  public OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case IllegalArgumentException _ -> OptionalInt.of(WRONG_ARGUMENTS);
      case OrdinalException _ -> OptionalInt.of(NO_STORE);
      case IOException _, ListenFailure _ -> OptionalInt.of(FAILED);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public int fault(Throwable fault, CommandLine line) {
    int code = Failures.super.fault(fault, line);
    return fault instanceof OutOfMemoryError ? code : FAILED;
  }
}
