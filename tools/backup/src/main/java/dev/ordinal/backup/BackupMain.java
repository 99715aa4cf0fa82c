package dev.ordinal.backup;

import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine.Command;

/** {@code ordinal backup}: finds the verb, runs it, and exits with its code. */
@Command(
    name = "ordinal backup",
    description = "Saves a running store, and restores it to any moment.",
    mixinStandardHelpOptions = true,
    version = Verb.VERSION,
    synopsisSubcommandLabel = "VERB")
public final class BackupMain {
  private BackupMain() {}

  public static void main(String[] args) {
    System.exit(CommandLines.of(new BackupMain(), Failures.NONE_EXPECTED).execute(args));
  }
}
