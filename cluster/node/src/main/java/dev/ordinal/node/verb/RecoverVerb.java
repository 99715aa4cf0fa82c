package dev.ordinal.node.verb;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.backup.EndComparison;
import dev.ordinal.node.backup.LogEnd;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.enrol.Survivors;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.FolderChange;
import dev.ordinal.node.folder.LostAddress;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.data.UnsafeRecovery;
import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.terminal.Complaint;
import dev.ordinal.terminal.Grammar;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code node recover}. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description =
        "Makes this server the only one, after most servers are lost for good. Commits that only"
            + " they had are lost. Without --accept-loss, it stops the node and prints the position"
            + " of its log, and the end of the backup.")
public final class RecoverVerb implements Callable<Integer> {
  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Option(names = "--accept-loss", description = "Recover, and accept that commits may be lost.")
  private boolean acceptsLoss;

  @Option(
      names = "--force",
      description = "Go on although the machines of most servers are up, or the backup is newer.")
  private boolean force;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      converter = Grammar.Time.class,
      description = "How long to wait until the node works (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeFolder folder = dir.folder();
    requireLostCluster(folder);
    if (!force) {
      new Survivors(folder).requireMinority();
    }
    NodeService service = new NodeService(folder.dir());
    try (FolderChange _ = FolderChange.begin(folder)) {
      service.stop();
      recoverReplica(folder);
    }
    if (!acceptsLoss) {
      System.out.println(
          "The node is stopped, and its data is unchanged. Add --accept-loss on the voter with the"
              + " highest ballot, then the most slots. 'ordinal node start' goes on as before.");
      return 0;
    }
    System.out.println(service.start());
    service.awaitReady(timeout);
    try (ServerAccess server = new ServerAccess(folder)) {
      Waiting.untilDone(
          timeout,
          "the node goes on by itself, see 'ordinal node status'",
          () ->
              new Messages.Progress(
                  !Machines.predate(server.client().snapshot(), server.history()), ""));
    }
    System.out.printf(
        "%s is the only server now. 'ordinal node token create --role server' adds others.%n",
        folder.settings().name());
    return 0;
  }

  /** A store that answers has a majority, or was recovered on another server. */
  private static void requireLostCluster(NodeFolder folder) {
    Optional<String> otherCause = folder.removal().or(() -> LostAddress.of(folder.settings()));
    if (otherCause.isPresent()) {
      throw EcsException.client("%s", otherCause.get());
    }
    try (ServerAccess server = new ServerAccess(folder)) {
      var _ = server.client().snapshot().order();
    } catch (OrdinalException failure) {
      if (failure.kind() == OrdinalException.Kind.UNAVAILABLE
          || failure.kind() == OrdinalException.Kind.TIMED_OUT) {
        return;
      } else if (failure.kind() != OrdinalException.Kind.REFUSED) {
        throw failure;
      }
    }
    throw EcsException.client(
        "the store answers, so it needs no recovery; 'ordinal node remove' removes a lost server");
  }

  private void recoverReplica(NodeFolder folder) throws IOException, InterruptedException {
    try {
      UnsafeRecovery recovery = new UnsafeRecovery(folder.replica());
      System.out.println(recovery.describe());
      Optional<BackupPlan> backup = folder.bundle().read().backup();
      if (backup.isPresent() && !recovery.wasInterrupted()) {
        LogEnd own =
            new LogEnd(StoreLineage.of(folder.replica()).history(), recovery.inspect().accepted());
        new EndComparison(force || !acceptsLoss, System.out::println)
            .beforeRecovery(own, backup.get());
      }
      if (acceptsLoss) {
        System.out.println("the store goes on in history " + recovery.run());
      }
    } catch (RuntimeException failure) {
      if (ServerExit.of(failure).isExplained()) {
        throw new IOException(Complaint.words(failure), failure);
      }
      throw failure;
    }
  }
}
