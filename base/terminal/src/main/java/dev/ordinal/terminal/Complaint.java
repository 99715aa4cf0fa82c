package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.io.PrintWriter;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints errors on standard error, with quoted text escaped so that it cannot affect a terminal.
 */
public final class Complaint {
  /** The exit code for a bug. */
  private static final int FAULT = 70;

  /** The exit code after the kernel's OOM killer; the launcher uses it too. */
  private static final int OUT_OF_MEMORY = 137;

  private static final int WRONG_ARGUMENTS = 2;

  private Complaint() {}

  static int exitCode(Throwable fault) {
    return fault instanceof OutOfMemoryError ? OUT_OF_MEMORY : FAULT;
  }

  /** Prints one line with the verb's name and {@code message}. */
  public static void print(CommandLine line, String message) {
    PrintWriter err = line.getErr();
    err.println(Printable.line(name(line) + ": " + message));
    err.flush();
  }

  /** Prints a usage error and a pointer to the help. The full usage would bury the error. */
  static int of(ParameterException refusal, List<String> typed) {
    CommandLine line = refusal.getCommandLine();
    String words =
        refusal instanceof UnmatchedArgumentException unknown
            ? unknown(unknown, line)
            : Numbers.overflow(refusal).orElseGet(() -> withTypedName(refusal, typed));
    print(line, "%s; see '%s --help'".formatted(words, name(line)));
    return WRONG_ARGUMENTS;
  }

  /** picocli calls an option by its longest name, which the user may never have seen. */
  private static String withTypedName(ParameterException refusal, List<String> typed) {
    String message = words(refusal);
    if (!(refusal.getArgSpec() instanceof OptionSpec option)) {
      return message;
    }
    return typed.stream()
        .map(word -> word.split("=", 2)[0])
        .filter(List.of(option.names())::contains)
        .findFirst()
        .map(name -> message.replace("option '" + option.longestName(), "option '" + name))
        .orElse(message);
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

  /** Prints the stack trace of a bug. */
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

  /** A readable message. Some file exceptions have only a path in theirs. */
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
