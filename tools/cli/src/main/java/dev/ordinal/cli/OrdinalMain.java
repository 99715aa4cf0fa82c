package dev.ordinal.cli;

import dev.ordinal.cli.demo.DemoVerb;
import dev.ordinal.cli.verb.AccessVerb;
import dev.ordinal.cli.verb.DeleteVerb;
import dev.ordinal.cli.verb.DiffVerb;
import dev.ordinal.cli.verb.ExportVerb;
import dev.ordinal.cli.verb.GetVerb;
import dev.ordinal.cli.verb.ImportVerb;
import dev.ordinal.cli.verb.JournalVerb;
import dev.ordinal.cli.verb.MemberVerb;
import dev.ordinal.cli.verb.PlaceVerb;
import dev.ordinal.cli.verb.PoolsVerb;
import dev.ordinal.cli.verb.PutVerb;
import dev.ordinal.cli.verb.RevertVerb;
import dev.ordinal.cli.verb.ScanVerb;
import dev.ordinal.cli.verb.StatusVerb;
import dev.ordinal.cli.verb.TxnVerb;
import dev.ordinal.cli.verb.WaitingVerb;
import dev.ordinal.cli.verb.WatchVerb;
import dev.ordinal.client.internal.tls.TlsWarmUp;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.InterruptHook;
import dev.ordinal.terminal.Verb;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

/**
 * {@code ordinal}: finds the verb, runs it, exits with its {@link ExitCode}. The script {@code
 * ordinal} answers {@code --help} and {@code --version} itself, and starts other programs for some
 * verbs.
 */
@Command(
    name = "ordinal",
    description = "A replicated, optimistic store that schedulers share.",
    mixinStandardHelpOptions = true,
    version = Verb.VERSION,
    synopsisSubcommandLabel = "VERB")
public final class OrdinalMain {
  private static final Map<String, Class<?>> VERBS =
      Map.ofEntries(
          Map.entry("demo", DemoVerb.class),
          Map.entry("up", UpVerb.class),
          Map.entry("get", GetVerb.class),
          Map.entry("put", PutVerb.class),
          Map.entry("delete", DeleteVerb.class),
          Map.entry("scan", ScanVerb.class),
          Map.entry("pools", PoolsVerb.class),
          Map.entry("place", PlaceVerb.class),
          Map.entry("waiting", WaitingVerb.class),
          Map.entry("txn", TxnVerb.class),
          Map.entry("watch", WatchVerb.class),
          Map.entry("journal", JournalVerb.class),
          Map.entry("diff", DiffVerb.class),
          Map.entry("revert", RevertVerb.class),
          Map.entry("export", ExportVerb.class),
          Map.entry("import", ImportVerb.class),
          Map.entry("status", StatusVerb.class),
          Map.entry("member", MemberVerb.class),
          Map.entry("access", AccessVerb.class),
          Map.entry("completion", CompletionVerb.class));

  /**
   * A strong reference keeps the level set. Verbs report errors better than gRPC's log does. The
   * first logger opens all jars, so it is made after {@link TlsWarmUp} has started.
   */
  private static final class GrpcLog {
    static final Logger LOGGER = Logger.getLogger("io.grpc");
  }

  private OrdinalMain() {}

  public static void main(String[] args) {
    System.exit(execute(args));
  }

  /** Runs one command of this process, and returns its exit code. */
  public static int execute(String... args) {
    TlsWarmUp.start();
    GrpcLog.LOGGER.setLevel(Level.OFF);
    CommandLine line = commandLine(args);
    IExecutionStrategy usual = line.getExecutionStrategy();
    return line.setExecutionStrategy(parsed -> warnIfInterrupted(usual, parsed)).execute(args);
  }

  private static int warnIfInterrupted(IExecutionStrategy strategy, ParseResult parsed) {
    if (!mayWrite(parsed)) {
      return strategy.execute(parsed);
    }
    CommandLine verb = parsed.asCommandLineList().getLast();
    String name = verb.getCommandSpec().qualifiedName();
    // The verb runs in this process, so it ends with it.
    try (var _ = new InterruptHook(name, true, verb.getErr(), () -> {})) {
      return strategy.execute(parsed);
    }
  }

  /** Returns whether the command may change the store, and has no hook of its own for Ctrl-C. */
  static boolean mayWrite(ParseResult parsed) {
    CommandLine verb = parsed.asCommandLineList().getLast();
    if (!parsed.hasSubcommand() || verb.getParseResult().matchedOptionValue("--dry-run", false)) {
      return false;
    }
    return switch (parsed.subcommand().commandSpec().name()) {
      case "put", "delete", "txn", "import", "revert" -> true;
      case "member", "access" -> !Set.of("list", "show").contains(verb.getCommandName());
      default -> false;
    };
  }

  /** The command line with all verbs. */
  public static CommandLine commandLine() {
    Stream<Object> others = OtherProgram.names().map(OtherProgram::commandLine);
    return CommandLines.of(
        new OrdinalMain(),
        new StoreFailures(),
        Stream.concat(VERBS.values().stream(), others).toArray());
  }

  /** The command line with only the verb in {@code words}, because reflecting on a verb is slow. */
  private static CommandLine commandLine(String[] words) {
    Class<?> verb = words.length == 0 ? null : VERBS.get(words[0]);
    return verb == null
        ? commandLine()
        : CommandLines.of(new OrdinalMain(), new StoreFailures(), verb);
  }
}
