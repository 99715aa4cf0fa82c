package dev.ordinal.backup;

import dev.ordinal.backup.destination.LocalPaths;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The members and the directories of the store that a restore or an import makes: a picocli mixin.
 */
class NewStore {
  private static final int USUAL_REPLICAS = 3;
  private static final int USUAL_PORT = 7411;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Make the directories of all replicas: DIR/node-1, DIR/node-2 and so on.")
  private @Nullable Path data;

  @Within(min = 1, max = 7)
  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "How many replicas 'ordinal up' will run on this machine. Default: 3.")
  private @Nullable Integer replicas;

  @Within(min = 1, max = LocalCluster.Layout.FIRST_PORT_MAX)
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "As for 'ordinal up'. Default: 7411.")
  private @Nullable Integer port;

  @Option(
      names = "--members",
      paramLabel = "N=PEER/CLIENT,...",
      description = "The members as for 'ordinal format', instead of --replicas and --port.")
  private @Nullable String members;

  @Option(
      names = "--cluster",
      paramLabel = "UUID",
      description = "The new store's ID, never used before. Default: a random one.")
  private @Nullable UUID cluster;

  @Option(
      names = "--profile",
      paramLabel = "small|large",
      description = "The memory profile. Default: the saved store's profile; small for an import.")
  private @Nullable Profile profile;

  boolean hasDirectories() {
    return data != null;
  }

  /** Throws {@link IllegalArgumentException} if the options do not fit together. */
  void check() {
    LocalPaths.require("--data", data);
    require(
        members == null || (replicas == null && port == null),
        "--members excludes --replicas and --port");
    var _ = members();
  }

  /** Whether the members and the cluster's ID were named, and not left to their defaults. */
  final boolean isFullyNamed() {
    return members != null && cluster != null;
  }

  static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** The ID of the new store, which stays the same once it has been chosen. */
  UUID cluster() {
    if (cluster == null) {
      cluster = UUID.randomUUID();
    }
    return cluster;
  }

  final RestorePlan plan(long order, long above) {
    Members all = members();
    return new RestorePlan(cluster(), all, folders(all), profile, order, above);
  }

  /** The directories to make on this machine, by node. */
  Map<Integer, Path> folders(Members all) {
    Path parent = Objects.requireNonNull(data);
    return all.nodes().stream()
        .collect(Collectors.toMap(each -> each, each -> parent.resolve("node-" + each)));
  }

  private Members members() {
    if (members != null) {
      return Members.parse(members).requireDiallable();
    }
    int count = Objects.requireNonNullElse(replicas, USUAL_REPLICAS);
    LocalCluster.Layout ports =
        LocalCluster.Layout.from(Path.of(""), Objects.requireNonNullElse(port, USUAL_PORT), count);
    return Members.parse(
        IntStream.range(0, count)
            .mapToObj(i ->
                "%d=127.0.0.1:%d/127.0.0.1:%d"
                    .formatted(i + 1, ports.peerPorts().get(i), ports.clientPorts().get(i)))
            .collect(Collectors.joining(",")));
  }

  /** The commands that start what {@code plan} makes. Those for a server end with {@code more}. */
  final List<String> startCommands(RestorePlan plan, String more) {
    if (members == null) {
      return List.of(
          "./ordinal up --data "
              + quoted(Objects.requireNonNull(data))
              + (replicas == null ? "" : " --replicas " + replicas)
              + (port == null ? "" : " --port " + port));
    }
    return plan.folders().entrySet().stream()
        .map(each ->
            "./ordinal server --dir %s --node %d%s"
                .formatted(quoted(each.getValue()), each.getKey(), more))
        .toList();
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./:@+,=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
