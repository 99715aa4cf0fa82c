package dev.ordinal.server;

import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.NodeAddress;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes the data directory of a new node. */
@Command(
    name = "format",
    description = {
      "Creates the data directory of a new node. Run it once per node.",
      "A server never does this by itself: a node that lost its disk would forget its votes."
    },
    mixinStandardHelpOptions = true)
final class FormatCommand implements Runnable {
  @Spec private @Nullable CommandSpec spec;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--members",
      paramLabel = "N=PEER/CLIENT,...",
      description =
          "The initial members of a new cluster, each with its peer address and its"
              + " client address. Give all members the same list.")
  private @Nullable String members;

  @Option(
      names = "--join",
      description =
          "Join an existing cluster, instead of --members. Use an unused node ID, or"
              + " the ID of the node whose lost disk this one replaces.")
  private boolean join;

  @Option(
      names = "--history",
      paramLabel = "UUID",
      description = "The history ID that unsafe-recover printed. Use it with --join.")
  private @Nullable UUID history;

  @Option(
      names = "--administrator",
      paramLabel = "IDENTITY",
      description =
          "Turn access control on from the start, with this identity as administrator."
              + " Give all initial members the same identity.")
  private @Nullable String administrator;

  @Override
  public void run() {
    if (join && members != null) {
      throw new ConfigRefused(
          "--members and --join exclude each other: a node that joins learns"
              + " the members from the others");
    }
    if (history != null && !join) {
      throw new ConfigRefused("--history needs --join: a new cluster starts its own history");
    }
    if (join && administrator != null) {
      throw new ConfigRefused(
          "--administrator is for a new store; for a running store, use 'ordinal"
              + " administrator'");
    }
    if (administrator != null) {
      administrator = AdministratorCommand.checked(administrator);
    }
    ServerConfig.Node node = cluster.node();
    UUID id = node.cluster();
    if (id == null) {
      throw new ConfigRefused(
          "--cluster is missing: choose a UUID, such as %s, and format every node with it"
              .formatted(UUID.randomUUID()));
    }
    if (join) {
      Formatting.newcomer(node.dir(), id, history, node.number(), cluster.profile());
    } else {
      Formatting.founder(node.dir(), id, node.number(), founders(), cluster.profile());
    }
    if (administrator != null) {
      new AdminNomination(administrator, true).leaveIn(node.dir());
    }
    Objects.requireNonNull(spec)
        .commandLine()
        .getOut()
        .printf("formatted %s for node %d of cluster %s%n", node.dir(), node.number(), id);
  }

  private Members founders() {
    if (members == null) {
      throw new ConfigRefused(
          "--members is missing: list the initial members of a new cluster, or use"
              + " --join to join an existing one");
    }
    try {
      Members parsed = Members.parse(members).requireDiallable();
      NodeAddress _ = parsed.member(cluster.node().number());
      return parsed;
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused("members: " + e.getMessage());
    }
  }
}
