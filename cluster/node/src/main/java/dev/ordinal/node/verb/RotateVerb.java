package dev.ordinal.node.verb;

import dev.ordinal.node.enrol.KeyRotation;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node rotate}. */
@Command(
    name = "rotate",
    mixinStandardHelpOptions = true,
    description =
        "Replaces keys on all machines, while the cluster runs. Run it on a server. If it is"
            + " interrupted, run it again to resume.")
public final class RotateVerb implements Callable<Integer> {
  @Parameters(
      paramLabel = "KEY",
      description =
          "authority, cluster or secrets. Default: all three, or the keys of an unfinished"
              + " rotation.")
  private List<KeyRotation.Part> parts = List.of();

  @Option(
      names = "--force",
      description =
          "Wait neither for profiles nor for disconnected workers. They lose their access.")
  private boolean force;

  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      converter = Grammar.Time.class,
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws InterruptedException {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      boolean isRepeat = server.folder().bundle().read().rotation().isPresent();
      KeyRotation rotation =
          new KeyRotation(
              server,
              parts.isEmpty() && !isRepeat ? Set.of(KeyRotation.Part.values()) : Set.copyOf(parts),
              force);
      Waiting.untilDone(
          timeout,
          "start, upgrade or remove the machines that it waits for, and repeat the command",
          rotation::advance);
    }
    return 0;
  }
}
