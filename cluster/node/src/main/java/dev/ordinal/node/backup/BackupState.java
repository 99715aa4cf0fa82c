package dev.ordinal.node.backup;

import dev.ordinal.common.Printable;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.registry.BackupTurn;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.files.Folders;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What a server knows of the cluster's backup, also while the store is down. */
public record BackupState(String archive, Optional<BackupTurn.Progress> progress) {
  /** Empty if the cluster has no backup. */
  public static Optional<BackupState> of(NodeFolder folder) {
    return folder
        .bundle()
        .saved()
        .flatMap(keys -> archive(keys, StoreLineage.of(folder.replica()).history()))
        .map(archive ->
            new BackupState(
                archive, read(folder).filter(known -> known.archive().equals(archive))));
  }

  static Optional<String> archive(KeyBundle keys, UUID history) {
    return keys.backup().map(plan -> plan.folderOf(history).address());
  }

  private static Optional<BackupTurn.Progress> read(NodeFolder folder) {
    try {
      return Folders.read(
          folder.backupProgress(),
          text -> JsonMapper.shared().readValue(text, BackupTurn.Progress.class));
    } catch (JacksonException rewrittenSoon) {
      return Optional.empty();
    }
  }

  static void save(NodeFolder folder, BackupTurn.Progress progress) {
    PrivateFiles.write(folder.backupProgress(), JsonMapper.shared().writeValueAsString(progress));
  }

  /** The last moment that can be restored; empty: none yet. */
  public Optional<Instant> reached() {
    return progress.flatMap(BackupTurn.Progress::reached);
  }

  public Optional<String> problem() {
    return progress.flatMap(known -> known.problem().map(why -> known.server() + ": " + why));
  }

  /** One line for the user. */
  public String text(Instant now) {
    String age =
        reached()
            .map(
                time -> "%,d s old".formatted(Math.max(0, Duration.between(time, now).toSeconds())))
            .orElse("nothing saved yet");
    return Printable.line(
        "backup: %s, in %s%s"
            .formatted(
                age,
                archive,
                problem()
                    .map(why -> "; it fails on " + why)
                    .or(() -> progress.map(known -> ", by " + known.server()))
                    .orElse("")));
  }
}
