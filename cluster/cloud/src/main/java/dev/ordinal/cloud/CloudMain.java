package dev.ordinal.cloud;

import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import picocli.CommandLine.Command;

/** The verb {@code cloud}. */
@Command(
    name = "ordinal cloud",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "up | load | together",
    description = "A store, a cluster manager and agents on this machine.",
    subcommands = {CloudUp.class, CloudLoad.class, CloudTogether.class})
public final class CloudMain {
  private CloudMain() {}

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new CloudMain(), new PlainErrors()).execute(given));
  }
}
