package dev.ordinal.terminal;

import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Maps a program's expected failures to exit codes. Any other failure is a bug. */
@FunctionalInterface
public interface Failures extends IExecutionExceptionHandler {
  /** For a program that expects no failures. */
  Failures NONE_EXPECTED = _ -> OptionalInt.empty();

  /** The exit code of an expected failure; empty for a bug. */
  OptionalInt exitCode(Exception failure);

  /** Reports a bug with its stack trace, and returns the exit code. */
  default int fault(Throwable fault, CommandLine line) {
    if (fault instanceof OutOfMemoryError) {
      Complaint.print(line, "out of memory: " + fault.getMessage());
    } else {
      Complaint.trace(line, fault);
    }
    return Complaint.exitCode(fault);
  }

  @Override
  default int handleExecutionException(Exception failure, CommandLine line, ParseResult parsed) {
    return explain(failure, line);
  }

  /** Reports a failure of {@code line}, and returns the exit code. */
  default int explain(Exception failure, CommandLine line) {
    // Picocli wraps an Error like this if the verb is a method.
    if (failure instanceof ExecutionException && failure.getCause() instanceof Error error) {
      return fault(error, line);
    }
    OptionalInt code = exitCode(failure);
    if (code.isEmpty()) {
      return fault(failure, line);
    }
    Complaint.print(line, Complaint.words(failure));
    return code.getAsInt();
  }
}
