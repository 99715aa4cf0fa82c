package dev.ordinal.server;

import dev.ordinal.server.data.UnsafeRecovery;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Disaster recovery after a permanent loss of quorum, like etcd's force-new-cluster. */
@Command(
    name = "unsafe-recover",
    description =
        "Forces a new one-node cluster from this replica after a permanent loss of"
            + " quorum. Commits that only the lost voters had are lost. Without"
            + " --accept-loss, it only prints this replica's log position. Choose the"
            + " one replica with the highest accepted ballot, then the most slots. Order IDs"
            + " jump ahead, as after a restore.",
    mixinStandardHelpOptions = true)
final class UnsafeRecoverCommand implements Runnable {
  @Option(
      names = "--dir",
      required = true,
      paramLabel = "DIR",
      description = "The data directory. Stop its server and make a copy first.")
  private @Nullable Path dir;

  @Option(
      names = "--accept-loss",
      description = "Perform the recovery, and accept that commits may be lost.")
  private boolean acceptLoss;

  @Override
  public void run() {
    Objects.requireNonNull(dir);
    UnsafeRecovery recovery = new UnsafeRecovery(dir);
    System.out.println(recovery.describe());
    if (acceptLoss) {
      UUID history = recovery.run();
      instruct(recovery.inspect(), history);
    } else {
      System.out.println("nothing was changed");
    }
  }

  private static void instruct(UnsafeRecovery.Survivor alone, UUID history) {
    System.out.printf(
        "node %d goes on alone, in history %s. Start its server. The"
            + " other%nformer members stop when they reach it. Format each of them again, in an"
            + " empty directory:%n  ordinal format --cluster %s --join --history %s"
            + " --profile %s --node N --dir DIR%nStart each, with its TLS"
            + " options and this node's address for peers:%n"
            + "  ordinal server --dir DIR --node N --address PEER/CLIENT --join HOST:PORT%n"
            + "Then add them: ordinal member add N,"
            + " ordinal member promote N%n",
        alone.identity().nodeId(),
        history,
        alone.identity().clusterId(),
        history,
        alone.profile().label());
  }
}
