package dev.ordinal.node.verb;

import dev.ordinal.node.enrol.AddressChange;
import dev.ordinal.node.folder.FolderChange;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.terminal.Grammar;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node address}. */
@Command(
    name = "address",
    mixinStandardHelpOptions = true,
    description =
        "Gives this machine another address, and restarts its node. It is safe to repeat.")
public final class AddressVerb implements Callable<Integer> {
  @Parameters(paramLabel = "HOST", description = "Where the other machines reach this one.")
  private String host = "";

  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private NetworkOptions network = new NetworkOptions();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      converter = Grammar.Time.class,
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeFolder folder = dir.folder();
    NodeSettings former = folder.settings();
    AddressChange change =
        new AddressChange(folder, former.at(host, network.over(former.networking(), false)));
    NodeService service = new NodeService(folder.dir());
    try (FolderChange _ = FolderChange.begin(folder)) {
      service.stop();
      change.apply();
    }
    System.out.println(service.start());
    service.awaitReady(timeout);
    System.out.printf(
        "The %s %s is %s at %s.%n", former.role(), former.name(), service.workingState(), host);
    return 0;
  }
}
