package dev.ordinal.node.verb;

import dev.ordinal.node.enrol.JoinClient;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import picocli.CommandLine.Option;

/** What {@code leave} and {@code remove} share: a picocli mixin. */
final class RemovalOptions {
  @Option(
      names = "--force",
      description = "Do not wait until its tasks have moved or ended. Jobs use up no retry.")
  private boolean force;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10m",
      converter = Grammar.Time.class,
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  Duration timeout() {
    return timeout;
  }

  boolean isForced() {
    return force;
  }

  /** Removes the machine {@code name}, with the credentials in {@code own}. */
  void remove(NodeFolder own, String name) throws InterruptedException {
    try (JoinClient client = new JoinClient(own)) {
      Waiting.untilDone(
          timeout,
          "repeat the command to go on, with --force if the tasks cannot move",
          () -> client.remove(name, force));
    }
  }
}
