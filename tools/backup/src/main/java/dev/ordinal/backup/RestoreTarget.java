package dev.ordinal.backup;

import dev.ordinal.backup.destination.LocalPaths;
import dev.ordinal.server.config.Members;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A new store whose members may also be made on separate machines. That needs a source that gives
 * each of them the same state, as a backup does.
 */
final class RestoreTarget extends NewStore {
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

  /** Whether other machines restore the other members. */
  boolean isOneNode() {
    return node != null;
  }

  @Override
  boolean hasDirectories() {
    return super.hasDirectories() || dir != null;
  }

  @Override
  void check() {
    super.check();
    LocalPaths.require("--dir", dir);
    require((node == null) == (dir == null), "--node and --dir need each other");
    require(
        node == null || !super.hasDirectories(), "--data makes all members, so it excludes --node");
    require(
        node == null || isFullyNamed(),
        "--node needs --members and --cluster, the same on each machine; --dry-run without --node"
            + " prints the options");
  }

  @Override
  Map<Integer, Path> folders(Members all) {
    return node == null ? super.folders(all) : Map.of(node, Objects.requireNonNull(dir));
  }
}
