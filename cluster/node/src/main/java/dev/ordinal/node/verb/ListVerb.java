package dev.ordinal.node.verb;

import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.node.enrol.Instances;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.enrol.Voters;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Upgrades;
import dev.ordinal.terminal.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** The verb {@code node list}. */
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "Lists the machines of the cluster. Run it on a server.")
public final class ListVerb implements Runnable {
  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Option(names = "--json", description = "Print one JSON object for each machine.")
  private boolean json;

  /** One machine; what it does not have is null. */
  record Line(
      String name,
      String role,
      String address,
      @Nullable Integer node,
      @Nullable String replica,
      Instances.@Nullable Instance instance,
      @Nullable String version) {}

  @Override
  public void run() {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Snapshot view = server.client().snapshot();
      Catalog seen = new SnapshotCatalog(view);
      MemberList members = server.client().admin().membership().list();
      List<Machine> all = Machines.all(view);
      Map<String, String> versions = Upgrades.versions(view);
      List<Line> lines = all.stream().map(each -> line(each, members, seen, versions)).toList();
      if (json) {
        lines.forEach(line -> System.out.println(JsonMapper.shared().writeValueAsString(line)));
      } else {
        System.out.println(table(lines).text());
        Upgrades.next(all, versions, members.leader())
            .ifPresent(
                next -> System.err.printf("The versions differ. Upgrade %s next.%n", next.name()));
      }
    }
  }

  private static Line line(
      Machine machine, MemberList members, Catalog seen, Map<String, String> versions) {
    boolean isServer = machine.role() == Role.SERVER;
    return new Line(
        machine.name(),
        machine.role().toString(),
        machine.endpoints().host(),
        isServer ? machine.replica() : null,
        isServer ? replica(machine, members) : null,
        Instances.of(seen, machine).orElse(null),
        versions.get(machine.name()));
  }

  private static String replica(Machine server, MemberList list) {
    if (server.joining()) {
      return "joining";
    } else if (list.leader() == server.replica()) {
      return "leader";
    }
    return list.members().stream()
        .filter(each -> each.node() == server.replica())
        .findAny()
        .map(member ->
            (Voters.votes(member) ? "voter" : "learner")
                + (Voters.isReady(member) ? "" : ", not ready"))
        .orElse("no member");
  }

  private static Table table(List<Line> lines) {
    Table table =
        new Table(
            "NAME", "ROLE", "ADDRESS", "NODE", "REPLICA", "AGENT", "CLUSTER", "TASKS", "VERSION");
    for (Line line : lines) {
      Optional<Instances.Instance> instance = Optional.ofNullable(line.instance());
      table.row(
          line.name(),
          line.role(),
          line.address(),
          Objects.toString(line.node(), "-"),
          Objects.toString(line.replica(), "-"),
          instance.map(ListVerb::state).orElse("-"),
          instance.map(Instances.Instance::cluster).orElse("-"),
          instance.map(known -> Integer.toString(known.tasks())).orElse("-"),
          Objects.toString(line.version(), "-"));
    }
    return table;
  }

  private static String state(Instances.Instance instance) {
    if (!instance.connected()) {
      return "disconnected";
    }
    return instance.draining() ? "draining" : "connected";
  }
}
