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

/** The options that identify a node, shared by {@code format} and {@code server}. */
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
      description = "This node's ID, unique in the cluster.")
  private int node;

  @Option(
      names = "--cluster",
      paramLabel = "UUID",
      description =
          "The cluster ID, the same for all nodes. If a server is given one, its data"
              + " directory must belong to that cluster.")
  private @Nullable UUID cluster;

  @Option(
      names = "--profile",
      defaultValue = "small",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      paramLabel = "small|large",
      description =
          "The profile: small needs at least 512 MiB, large 2 GiB. Format all nodes with"
              + " the same profile. By default, format uses small, and server uses the"
              + " profile of its data directory.")
  private Profile profile = Profile.SMALL;

  ServerConfig.Node node() {
    return new ServerConfig.Node(Objects.requireNonNull(dir), node, cluster);
  }

  Profile profile() {
    return profile;
  }
}
