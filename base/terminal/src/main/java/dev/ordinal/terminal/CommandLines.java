package dev.ordinal.terminal;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Creates the command line of each program, so that all parse arguments and report errors alike.
 */
public final class CommandLines {
  private CommandLines() {}

  /**
   * The command line of {@code program}. An argument that begins with {@code @} is taken literally,
   * except for options that use {@link FromFile}.
   *
   * @param verbs subcommands in addition to those that {@code program} declares
   */
  public static CommandLine of(Object program, Failures failures, Object... verbs) {
    // Numbers look the same everywhere, and other programs can read them.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    CommandLine line = new Program(program);
    for (Object verb : verbs) {
      line.addSubcommand(verb);
    }
    // These settings reach only the subcommands that are added by now.
    return Numbers.readBy(line)
        .setExpandAtFiles(false)
        .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUsageHelpAutoWidth(true)
        .setExecutionStrategy(parsed -> {
          warn(parsed);
          return run(parsed, failures);
        })
        .setExecutionExceptionHandler(failures)
        .setParameterExceptionHandler((refusal, words) -> Complaint.of(refusal, List.of(words)));
  }

  /**
   * The command line for these words. If they begin with a subcommand that has a class, it has only
   * that one, because reflecting on a verb is slow.
   */
  public static CommandLine forWords(Object program, Failures failures, String... words) {
    Command declared = program.getClass().getAnnotation(Command.class);
    for (Class<?> verb : declared.subcommands()) {
      if (words.length > 0 && verb.getAnnotation(Command.class).name().equals(words[0])) {
        return of(CommandSpec.create().name(declared.name()), failures, verb);
      }
    }
    return of(program, failures);
  }

  /** Parses the words of a verb, and returns whether they are right and ask for no help. */
  public static boolean accepts(CommandLine verb, List<String> words) {
    try {
      ParseResult parsed = verb.parseArgs(words.toArray(String[]::new));
      Numbers.checkRanges(parsed);
      return !parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested();
    } catch (ParameterException wrong) {
      return false;
    }
  }

  /** Runs a verb after {@link #accepts}, and returns its exit code. */
  public static int runParsed(CommandLine verb, Failures failures) {
    try {
      return verb.getExecutionStrategy().execute(verb.getParseResult());
    } catch (ParameterException refusal) {
      return Complaint.of(refusal, verb.getParseResult().originalArgs());
    } catch (ExecutionException failed) {
      return failures.explain(failed.getCause() instanceof Exception cause ? cause : failed, verb);
    }
  }

  /** As {@link #of}, for arguments that another process has parsed, and has warned of already. */
  public static CommandLine ofForwarded(Object program, Failures failures) {
    return of(program, failures).setExecutionStrategy(parsed -> run(parsed, failures));
  }

  private static void warn(ParseResult parsed) {
    PrintWriter err = parsed.commandSpec().commandLine().getErr();
    parsed
        .asCommandLineList()
        .forEach(verb -> Numbers.warnings(verb.getParseResult()).forEach(err::println));
    err.flush();
  }

  private static final class Program extends CommandLine {
    Program(Object program) {
      super(program);
    }

    @Override
    public int execute(String... words) {
      return super.execute(VerbsFirst.order(this, words));
    }
  }

  /** Picocli lets an {@link Error} pass, and the JVM would end with 1, which means "refused". */
  private static int run(ParseResult parsed, Failures failures) {
    for (ParseResult verb = parsed; verb != null; verb = verb.subcommand()) {
      Numbers.checkRanges(verb);
    }
    try {
      int code = new RunLast().execute(parsed);
      CommandLine last = parsed.asCommandLineList().getLast();
      return StandardOutput.exitCode(
          last.getCommandSpec().qualifiedName(), code, last.getOut(), last.getErr());
    } catch (Error error) {
      return failures.fault(error, parsed.commandSpec().commandLine());
    }
  }

  /**
   * Fills and checks the options of an object that is no verb, or throws {@link
   * ParameterException}. Returns the warnings.
   */
  public static List<String> parse(Object options, List<String> words) {
    ParseResult parsed =
        of(options, _ -> OptionalInt.empty()).parseArgs(words.toArray(String[]::new));
    Numbers.checkRanges(parsed);
    return Numbers.warnings(parsed);
  }

  /** Reads a whole number as every option does, for a converter that also takes words. */
  public static long longOf(String word) {
    return Numbers.longOf(word);
  }
}
