package dev.ordinal.node.verb;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.FolderChange;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.service.NodeService;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code node leave}. */
@Command(
    name = "leave",
    mixinStandardHelpOptions = true,
    description =
        "Drains this machine, removes it from the cluster, stops its node, and deletes its"
            + " keys and data.")
public final class LeaveVerb implements Callable<Integer> {
  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private RemovalOptions removal = new RemovalOptions();

  @Option(
      names = "--erase-only",
      description =
          "Tell no server; only stop and delete. On the last server, this destroys the cluster.")
  private boolean erasesOnly;

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeFolder folder = dir.folder();
    if (!FolderChange.isUnfinished(folder)) {
      NodeSettings settings = folder.settings();
      if (!erasesOnly) {
        requireAnotherServer(folder, settings);
        removal.remove(folder, settings.name());
      }
    }
    try (FolderChange change = FolderChange.begin(folder)) {
      new NodeService(folder.dir()).disable();
      change.erase();
    }
    System.out.println("stopped the node, and deleted its keys and data in " + folder.dir());
    return 0;
  }

  private static void requireAnotherServer(NodeFolder folder, NodeSettings own) {
    if (own.role() == Role.SERVER && folder.servers().equals(List.of(own.endpoints()))) {
      throw EcsException.client(
          "%s is the last server; add another first, or destroy the cluster with --erase-only",
          own.name());
    }
  }
}
