package dev.ordinal.node;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.node.verb.AddressVerb;
import dev.ordinal.node.verb.BackupVerbs;
import dev.ordinal.node.verb.InitVerb;
import dev.ordinal.node.verb.JoinVerb;
import dev.ordinal.node.verb.LeaveVerb;
import dev.ordinal.node.verb.ListVerb;
import dev.ordinal.node.verb.PrepareStopVerb;
import dev.ordinal.node.verb.ProfileVerbs;
import dev.ordinal.node.verb.ReconnectVerb;
import dev.ordinal.node.verb.RecoverVerb;
import dev.ordinal.node.verb.RemoveVerb;
import dev.ordinal.node.verb.RotateVerb;
import dev.ordinal.node.verb.TokenVerbs;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import java.io.UncheckedIOException;
import java.util.OptionalInt;
import picocli.CommandLine.Command;

/** The verb {@code node}. */
@Command(
    name = "ordinal node",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Makes this machine a server or a worker of a secure cluster.",
    subcommands = {
      InitVerb.class,
      JoinVerb.class,
      ListVerb.class,
      TokenVerbs.class,
      ProfileVerbs.class,
      LeaveVerb.class,
      RemoveVerb.class,
      AddressVerb.class,
      RecoverVerb.class,
      BackupVerbs.class,
      ReconnectVerb.class,
      RotateVerb.class,
      ServiceVerbs.Status.class,
      ServiceVerbs.Start.class,
      PrepareStopVerb.class,
      ServiceVerbs.Stop.class,
      ServiceVerbs.Run.class,
      ServiceVerbs.Renew.class,
      ProgramsVerb.class,
      WatchdogVerb.class
    })
public final class NodeMain {
  private NodeMain() {}

  public static void main(String[] arguments) {
    System.exit(execute(arguments));
  }

  /** Runs one command of this process, and returns its exit code. */
  public static int execute(String... arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    return CommandLines.forWords(new NodeMain(), NodeMain::exitCode, given).execute(given);
  }

  private static OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case UncheckedIOException _, NotCommittedException _ -> OptionalInt.of(1);
      case BackupException backup -> OptionalInt.of(backup.kind().exitCode());
      default -> new PlainErrors().exitCode(failure);
    };
  }
}
