package dev.ordinal.terminal;

import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Which failures of a program people can mend, and its exit codes. */
@FunctionalInterface
public interface Failures extends IExecutionExceptionHandler {
  /** Of a program whose every failure is a fault of its own. */
  Failures NONE_EXPECTED = _ -> OptionalInt.empty();

  /** The exit code where the message alone tells what to do; empty for a fault of the program. */
  OptionalInt exitCode(Exception failure);

  /** Tells of a fault of the program, with its stack trace, and returns the exit code. */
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

  /** Tells what {@code line} could not do, and returns the exit code. */
  default int explain(Exception failure, CommandLine line) {
    // So picocli hands on what is no exception, where the verb is a method.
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
