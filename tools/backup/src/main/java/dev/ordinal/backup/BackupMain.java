package dev.ordinal.backup;

import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Verb;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ordinal backup}: finds the verb, runs it, and exits with its code. */
@Command(
    name = "ordinal backup",
    description = "Saves a running store, and restores it to any moment.",
    mixinStandardHelpOptions = true,
    version = Verb.VERSION,
    synopsisSubcommandLabel = "VERB",
    subcommands = {
      SaveVerb.class,
      RestoreVerb.class,
      ListVerb.class,
      VerifyVerb.class,
      PruneVerb.class
    })
public final class BackupMain {
  /** A strong reference keeps the level set. Verbs report errors better than gRPC's log does. */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private BackupMain() {}

  public static void main(String[] args) {
    GRPC.setLevel(Level.OFF);
    FatalErrors.endTheProcess();
    System.exit(commandLine().execute(args));
  }

  public static CommandLine commandLine() {
    return CommandLines.of(new BackupMain(), new BackupFailures());
  }
}
