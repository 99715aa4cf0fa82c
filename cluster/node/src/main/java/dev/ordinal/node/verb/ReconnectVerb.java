package dev.ordinal.node.verb;

import dev.ordinal.node.enrol.Reconnection;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.terminal.FromFile;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node reconnect}. */
@Command(
    name = "reconnect",
    mixinStandardHelpOptions = true,
    description =
        "Tells this worker where its servers are now, as after a restore. Its tasks keep running.")
public final class ReconnectVerb implements Callable<Integer> {
  @Parameters(
      paramLabel = "SERVERS",
      description = "HOST or HOST:PORT of a server, or of several with commas between them.")
  private String servers = "";

  @Option(
      names = "--token",
      preprocessor = FromFile.class,
      paramLabel = "TOKEN",
      description =
          "A new token, if this worker has missed a rotation of the authority. @FILE reads"
              + " it from a file.")
  private @Nullable String token;

  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeSettings settings = dir.folder().settings();
    if (settings.role() != Role.WORKER) {
      throw new IllegalArgumentException(
          ("%s is a server; if it has a new address, run 'ordinal node address'. If all other"
                  + " servers are new, run 'ordinal node leave --erase-only', and join again")
              .formatted(settings.name()));
    }
    new Reconnection(dir.folder())
        .to(
            JoinVerb.servers(servers).stream().map(each -> each.address(Port.JOIN)).toList(),
            Optional.ofNullable(token).map(JoinToken::parse));
    System.out.printf(
        "The servers know %s. Its node connects to them by itself.%n", settings.name());
    return 0;
  }
}
