package dev.ordinal.terminal;

import dev.ordinal.client.Printable;
import java.io.PrintWriter;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** What a program could not do, on standard error; nothing that it quotes acts on a terminal. */
public final class Complaint {
  /** The exit code of a fault of the program. */
  private static final int FAULT = 70;

  /** As a process ends that the system has killed for its memory; the script has the same. */
  private static final int OUT_OF_MEMORY = 137;

  private static final int WRONG_ARGUMENTS = 2;

  private Complaint() {}

  static int exitCode(Throwable fault) {
    return fault instanceof OutOfMemoryError ? OUT_OF_MEMORY : FAULT;
  }

  /** Prints one line: which verb complains, and {@code message}. */
  public static void print(CommandLine line, String message) {
    PrintWriter err = line.getErr();
    err.println(Printable.line(name(line) + ": " + message));
    err.flush();
  }

  /** The complaint and where to read on; the whole usage would bury it. */
  static int of(ParameterException refusal) {
    CommandLine line = refusal.getCommandLine();
    String words =
        refusal instanceof UnmatchedArgumentException unknown
            ? unknown(unknown, line)
            : Numbers.overflow(refusal).orElseGet(() -> words(refusal));
    print(line, "%s; see '%s --help'".formatted(words, name(line)));
    return WRONG_ARGUMENTS;
  }

  /** Which word is not known, and the one that was probably meant. */
  private static String unknown(UnmatchedArgumentException refusal, CommandLine line) {
    String word = refusal.getUnmatched().getFirst();
    if (refusal.isUnknownOption()) {
      String name = word.split("=", 2)[0];
      return "unknown option '%s'%s"
          .formatted(
              name,
              Nearest.to(name, line.getCommandSpec().optionsMap().keySet())
                  .map(Complaint::suggestion)
                  .orElse("; a value that begins with - is written after --"));
    }
    if (line.getSubcommands().isEmpty()) {
      return words(refusal);
    }
    return "unknown verb '%s'%s"
        .formatted(
            word,
            Nearest.to(word, line.getSubcommands().keySet()).map(Complaint::suggestion).orElse(""));
  }

  private static String suggestion(String word) {
    return " (did you mean '%s'?)".formatted(word);
  }

  /** Prints the stack trace, for who can mend the program. */
  static void trace(CommandLine line, Throwable fault) {
    print(line, "a fault of this program: " + fault);
    frames(line.getErr(), fault);
    for (@Nullable Throwable each = fault.getCause(); each != null; each = each.getCause()) {
      line.getErr().println(Printable.line("Caused by: " + each));
      frames(line.getErr(), each);
    }
    line.getErr().flush();
  }

  private static void frames(PrintWriter err, Throwable fault) {
    for (StackTraceElement frame : fault.getStackTrace()) {
      err.println("\tat " + frame);
    }
  }

  /** The message for people: some exceptions of files have only a path in theirs. */
  public static String words(Exception failure) {
    return switch (failure) {
      case NoSuchFileException missing -> "there is no file " + missing.getFile();
      case AccessDeniedException denied -> "no right to use the file " + denied.getFile();
      case BindException taken -> "cannot listen there: " + taken.getMessage();
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }

  private static String name(CommandLine line) {
    return line.getCommandSpec().qualifiedName();
  }
}
