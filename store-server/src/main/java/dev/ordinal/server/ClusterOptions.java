package dev.ordinal.server;

import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Who a node is: the same words for format and server. */
final class ClusterOptions {
  @Option(
      names = "--dir",
      required = true,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      paramLabel = "DIR",
      description = "The data directory.")
  private @Nullable Path dir;

  @Within(min = 1)
  @Option(
      names = "--node",
      required = true,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      paramLabel = "N",
      description = "This node's number.")
  private int node;

  @Option(
      names = "--cluster",
      paramLabel = "UUID",
      description = "The cluster's identity, drawn once for all its nodes.")
  private @Nullable UUID cluster;

  @Option(
      names = "--profile",
      defaultValue = "small",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      paramLabel = "small|large",
      description =
          "Memory: small needs 512 MiB, large 2 GiB. Format all nodes alike. By default format"
              + " takes small, and server the profile of its directory.")
  private Profile profile = Profile.SMALL;

  ServerConfig.Node node() {
    return new ServerConfig.Node(Objects.requireNonNull(dir), node, cluster);
  }

  Profile profile() {
    return profile;
  }
}
