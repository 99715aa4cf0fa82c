package dev.ordinal.node.folder;

import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Fills or empties a node's folder, one process at a time. A marker file tells the remains of an
 * interrupted change from data that must not be deleted.
 */
public final class FolderChange implements AutoCloseable {
  private final NodeFolder folder;
  private final Path marker;
  private final FileChannel lock;

  private FolderChange(NodeFolder folder, FileChannel lock) {
    this.folder = folder;
    this.marker = marker(folder);
    this.lock = lock;
  }

  private static Path marker(NodeFolder folder) {
    return folder.dir().resolve("unfinished");
  }

  /** Whether {@code folder} has only the remains of an interrupted change. */
  public static boolean isUnfinished(NodeFolder folder) {
    return !folder.isSetUp() && Files.exists(marker(folder));
  }

  public static FolderChange begin(NodeFolder folder) throws IOException {
    // Tasks that run as other users must reach their own folders.
    Files.createDirectories(
        folder.dir(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
    FileChannel lock =
        FileChannel.open(
            folder.dir().resolve("setup.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw new IOException("another command changes %s; wait for it".formatted(folder.dir()));
    }
    if (folder.isSetUp()) {
      Files.deleteIfExists(marker(folder));
    }
    return new FolderChange(folder, lock);
  }

  /** Deletes what an interrupted change has left, except the machine's key. */
  public void startOver() throws IOException {
    Optional<Path> present = parts().stream().filter(Files::exists).findFirst();
    if (present.isPresent() && !Files.exists(marker)) {
      throw new IOException(
          "%s exists, but %s does not; restore that file, or give another --dir"
              .formatted(present.get(), folder.settingsFile()));
    }
    PrivateFiles.write(marker, "");
    PrivateFiles.createFolder(folder.keys());
    List<Path> remains = new ArrayList<>(parts());
    remains.addAll(Folders.files(folder.keys()));
    remains.removeAll(List.of(folder.keys(), folder.machineKey()));
    for (Path each : remains) {
      Folders.delete(each);
    }
  }

  public void finish(NodeSettings settings) throws IOException {
    folder.save(settings);
    Files.delete(marker);
  }

  /** Deletes the keys, the settings and the data. Logs and foreign files stay. */
  public void erase() throws IOException {
    PrivateFiles.write(marker, "");
    Files.deleteIfExists(folder.settingsFile());
    for (Path each : parts()) {
      Folders.delete(each);
    }
    Files.delete(marker);
  }

  private List<Path> parts() {
    return List.of(
        folder.keys(),
        folder.admin(),
        folder.replicaConfig(),
        folder.serversFile(),
        folder.historyFile(),
        folder.removalFile(),
        folder.restoredFile(),
        folder.backupProgress(),
        folder.replica(),
        folder.agent());
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
