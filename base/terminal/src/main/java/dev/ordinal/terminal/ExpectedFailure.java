package dev.ordinal.terminal;

/** An exception that knows its exit code, so a program can report it without knowing its type. */
public interface ExpectedFailure {
  int exitCode();
}
