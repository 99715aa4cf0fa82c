package dev.ordinal.node.verb;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verb {@code node remove}. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = "Removes another machine, such as a dead one. Run it on a server.")
public final class RemoveVerb implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "The machine, as 'ordinal node list' names it.")
  private String name = "";

  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private RemovalOptions removal = new RemovalOptions();

  @Override
  public Integer call() throws InterruptedException {
    Machine machine;
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      if (server.settings().name().equals(name)) {
        throw new IllegalArgumentException(name + " is this machine; use 'ordinal node leave'");
      }
      machine =
          Machines.named(server.client().snapshot(), name)
              .orElseThrow(() ->
                  EcsException.client("there is no machine '%s'; see 'ordinal node list'", name));
    }
    removal.remove(dir.folder(), name);
    if (machine.role() == Role.SERVER) {
      System.out.println(
          "Its disk still has the cluster's keys: erase it, or run 'ordinal node leave' there.");
    }
    return 0;
  }
}
