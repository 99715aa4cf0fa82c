package dev.ordinal.backup;

import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Verb;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ordinal etcd}: finds the verb, runs it, and exits with its code. */
@Command(
    name = "ordinal etcd",
    description = "Moves from etcd to Ordinal.",
    mixinStandardHelpOptions = true,
    version = Verb.VERSION,
    synopsisSubcommandLabel = "VERB",
    subcommands = EtcdImportVerb.class)
public final class EtcdMain {
  /** A strong reference keeps the level set. Verbs report errors better than gRPC's log does. */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private EtcdMain() {}

  public static void main(String[] args) {
    GRPC.setLevel(Level.OFF);
    FatalErrors.endTheProcess();
    System.exit(commandLine().execute(args));
  }

  public static CommandLine commandLine() {
    return CommandLines.of(new EtcdMain(), new BackupFailures());
  }
}
