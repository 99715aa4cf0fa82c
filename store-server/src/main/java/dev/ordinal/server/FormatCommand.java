package dev.ordinal.server;

import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.NodeAddress;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the data directory of a new node. */
@Command(
    name = "format",
    description = {
      "Makes the data directory of a new node, once in its life.",
      "A server never does this by itself: a node that lost its disk would forget its votes."
    },
    mixinStandardHelpOptions = true)
final class FormatCommand implements Runnable {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--members",
      paramLabel = "N=PEER/CLIENT,...",
      description =
          "The first members of a new cluster, each with the host:port for its peers and"
              + " the one for clients. Format all of them with the same.")
  private @Nullable String members;

  @Option(
      names = "--join",
      description =
          "Instead of --members: the node joins a cluster that is there, under a number"
              + " that is free, or that of the node whose lost disk it replaces.")
  private boolean join;

  @Option(
      names = "--history",
      paramLabel = "UUID",
      description = "With --join, after an unsafe-recover: the history that it printed.")
  private @Nullable UUID history;

  @Option(
      names = "--administrator",
      paramLabel = "IDENTITY",
      description =
          "The store judges rights from the beginning, and this certificate or token may do"
              + " everything. Format all first members with the same.")
  private @Nullable String administrator;

  @Override
  public void run() {
    if (join && members != null) {
      throw new ConfigRefused(
          "--members and --join exclude each other: a node that joins learns"
              + " the members from the others");
    }
    if (history != null && !join) {
      throw new ConfigRefused("--history goes with --join: a new cluster begins its first one");
    }
    if (join && administrator != null) {
      throw new ConfigRefused(
          "--administrator is for a new store; 'ordinal administrator' names one where it runs");
    }
    if (administrator != null) {
      administrator = AdministratorCommand.checked(administrator);
    }
    ServerConfig.Node node = cluster.node();
    UUID id = node.cluster();
    if (id == null) {
      throw new ConfigRefused(
          "--cluster is missing: draw a UUID, say %s, and format every node with it"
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
    System.out.printf("formatted %s for node %d of cluster %s%n", node.dir(), node.number(), id);
  }

  private Members founders() {
    if (members == null) {
      throw new ConfigRefused(
          "--members is missing: name the first members of a new cluster, or say --join if this"
              + " node joins one that is there");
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
