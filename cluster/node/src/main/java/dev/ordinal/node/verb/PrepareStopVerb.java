package dev.ordinal.node.verb;

import dev.ordinal.agent.AgentOptions;
import dev.ordinal.client.StoreException;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.enrol.Voters;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.programs.NodePrograms;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Upgrades;
import dev.ordinal.node.service.RunFiles;
import dev.ordinal.terminal.Complaint;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code node prepare-stop}. */
@Command(
    name = "prepare-stop",
    mixinStandardHelpOptions = true,
    description =
        "Waits until the store keeps its majority without this server, and makes the other servers"
            + " wait for this one. Run it just before an upgrade or a reboot.")
public final class PrepareStopVerb implements Callable<Integer> {
  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "2m",
      converter = Grammar.Time.class,
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws InterruptedException {
    NodePrograms.check(dir.folder()); // A wrong file would keep the node from starting again.
    warnOfNames();
    if (dir.folder().settings().role() == Role.WORKER) {
      System.out.println("the store needs no worker");
      return 0;
    }
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Waiting.untilDone(
          timeout, "start or remove the servers that are down", () -> attempt(server));
    }
    return 0;
  }

  private void warnOfNames() {
    boolean isDraining = new RunFiles(dir.folder().dir()).workingState().equals("draining");
    if (!isDraining && AgentOptions.servesNames(dir.folder().agent())) {
      System.err.println(
          "warning: while this node is stopped, its containers find only outside names and the"
              + " aliases of Service Connect. If they call services by other names, drain this"
              + " machine first: 'aws ecs update-container-instances-state --status DRAINING"
              + " --cluster NAME --container-instances ID'");
    }
  }

  private static Messages.Progress attempt(ServerAccess server) {
    String name = server.settings().name();
    try {
      // A server that must wait takes no turn, because the one that it waits for may need it.
      List<Integer> awaited = awaited(server);
      if (awaited.isEmpty()) {
        String holder = new Upgrades(server.client()).takeTurn(name);
        if (!holder.equals(name)) {
          return new Messages.Progress(false, "waiting for the restart of " + holder);
        }
        awaited = awaited(server);
      }
      return awaited.isEmpty()
          ? new Messages.Progress(true, name + " may stop now")
          : new Messages.Progress(
              false,
              "the majority needs %s while the nodes %s are not ready".formatted(name, awaited));
    } catch (StoreException unanswered) {
      return new Messages.Progress(false, Complaint.words(unanswered));
    }
  }

  private static List<Integer> awaited(ServerAccess server) {
    String name = server.settings().name();
    Machine own =
        Machines.named(server.client().snapshot(), name).orElseThrow(() -> Machines.unlisted(name));
    MemberList store = server.client().admin().membership().list();
    return Voters.awaitedBy(store.members(), store.leader(), own.replica());
  }
}
