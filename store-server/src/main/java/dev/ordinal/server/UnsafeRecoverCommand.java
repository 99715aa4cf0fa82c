package dev.ordinal.server;

import dev.ordinal.server.data.UnsafeRecovery;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The last resort when most members are gone for good. */
@Command(
    name = "unsafe-recover",
    description =
        "Lets one replica go on alone when most voters are gone for good. What only they"
            + " had is lost. Without --accept-loss, says what would go on: choose the replica"
            + " that has accepted in the highest ballot, of several the one with most slots, and"
            + " do this with no other.",
    mixinStandardHelpOptions = true)
final class UnsafeRecoverCommand implements Runnable {
  @Option(
      names = "--dir",
      required = true,
      paramLabel = "DIR",
      description = "The data directory; its server must not run. Copy it first.")
  private @Nullable Path dir;

  @Option(names = "--accept-loss", description = "Do it.")
  private boolean acceptLoss;

  @Override
  public void run() {
    Objects.requireNonNull(dir);
    UnsafeRecovery recovery = new UnsafeRecovery(dir);
    if (recovery.isCutOff()) {
      System.out.println("this was begun before, and cut off; --accept-loss brings it to its end");
    } else {
      describe(recovery.look());
    }
    if (acceptLoss) {
      UUID history = recovery.run();
      instruct(recovery.look(), history);
    } else {
      System.out.println("nothing was changed");
    }
  }

  private static void describe(UnsafeRecovery.Survivor found) {
    System.out.printf(
        "node %d of cluster %s, in history %s, where %s voted:%n"
            + "accepted in ballot %s through slot %d, decided through slot %d%n",
        found.identity().nodeId(),
        found.identity().clusterId(),
        found.identity().historyId(),
        found.image().stretch().configuration().voters(),
        found.image().accepted(),
        found.accepted(),
        found.image().decided());
  }

  private static void instruct(UnsafeRecovery.Survivor alone, UUID history) {
    System.out.printf(
        "node %d goes on alone, in history %s. Start its server, and never again one with%n"
            + "the disk of another former member. Format those anew, each in an empty directory:%n"
            + "  ordinal format --cluster %s --join --history %s --profile %s --node N --dir DIR%n"
            + "and let them in: ordinal member add N, ordinal member promote N%n",
        alone.identity().nodeId(),
        history,
        alone.identity().clusterId(),
        history,
        alone.profile().label());
  }
}
