package dev.ordinal.node;

import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import picocli.CommandLine.Command;

/** The verb {@code node}. */
@Command(
    name = "ordinal node",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Makes this machine a server or a worker of a secure cluster.",
    subcommands = {})
public final class NodeMain {
  private NodeMain() {}

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new NodeMain(), new PlainErrors()).execute(given));
  }
}
