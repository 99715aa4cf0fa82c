package dev.ordinal.cli.extension;

import dev.ordinal.console.server.ConsoleServer;
import dev.ordinal.console.server.ConsoleVerb;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.terminal.FatalErrors;
import java.util.List;

/** The console of this installation. It has the pages of clusters if the extension is installed. */
public final class InstalledConsole {
  private InstalledConsole() {}

  /** Runs {@code ordinal console}. */
  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(
        ClusterExtension.installed()
            .map(ClusterExtension::consoleCommand)
            .orElseGet(ConsoleVerb::ofStore)
            .execute(arguments));
  }

  /**
   * Starts it on loopback without a login.
   *
   * @param port it takes any free one if this is 0 or in use
   */
  public static LocalConsole local(List<String> store, int port) {
    return ClusterExtension.installed()
        .map(cluster -> cluster.console(store, port))
        .orElseGet(() -> ConsoleServer.local(store, port));
  }
}
