package dev.ordinal.backup;

import dev.ordinal.backup.restore.RestorePoint;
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

/** The members and the directories of the store that a restore makes: a picocli mixin. */
final class NewStore {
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

  @Within(min = 1)
  @Option(
      names = "--node",
      paramLabel = "N",
      description =
          "Make only this member, in --dir. Each machine needs the same --members, --profile,"
              + " --cluster, --to, --base and --above; --dry-run prints the last four.")
  private @Nullable Integer node;

  @Option(names = "--dir", paramLabel = "DIR", description = "The data directory of --node.")
  private @Nullable Path dir;

  @Option(
      names = "--cluster",
      paramLabel = "UUID",
      description = "The new store's ID, never used before. Default: a random one.")
  private @Nullable UUID cluster;

  @Option(
      names = "--profile",
      paramLabel = "small|large",
      description = "The memory profile. Default: that of the saved store.")
  private @Nullable Profile profile;

  /** Whether other machines restore the other members. */
  boolean isOneNode() {
    return node != null;
  }

  boolean hasDirectories() {
    return data != null || dir != null;
  }

  /** Throws {@link IllegalArgumentException} if the options do not fit together. */
  void check() {
    require(
        members == null || (replicas == null && port == null),
        "--members excludes --replicas and --port");
    require((node == null) == (dir == null), "--node and --dir need each other");
    require(node == null || data == null, "--data makes all members, so it excludes --node");
    require(
        node == null || (members != null && cluster != null),
        "--node needs --members and --cluster, the same on each machine; --dry-run without --node"
            + " prints the options");
    var _ = members();
  }

  private static void require(boolean condition, String message) {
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

  RestorePlan plan(RestorePoint point, long above) {
    Members all = members();
    Map<Integer, Path> folders =
        node != null
            ? Map.of(node, Objects.requireNonNull(dir))
            : all.nodes().stream()
                .collect(
                    Collectors.toMap(
                        each -> each,
                        each -> Objects.requireNonNull(data).resolve("node-" + each)));
    return new RestorePlan(cluster(), all, folders, profile, point.order(), above);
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

  /** The commands that start what {@code plan} makes. */
  List<String> startCommands(RestorePlan plan) {
    if (members == null) {
      return List.of(
          "./ordinal up --data "
              + quoted(Objects.requireNonNull(data))
              + (replicas == null ? "" : " --replicas " + replicas)
              + (port == null ? "" : " --port " + port));
    }
    return plan.folders().entrySet().stream()
        .map(each ->
            "./ordinal server --dir %s --node %d".formatted(quoted(each.getValue()), each.getKey()))
        .toList();
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./:@+,=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
