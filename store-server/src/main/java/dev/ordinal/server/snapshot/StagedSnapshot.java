package dev.ordinal.server.snapshot;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.store.TableFile;
import dev.ordinal.proto.peer.v1.SnapshotFile;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The staging folder of a snapshot download: {@code manifest}, {@code files/} and {@code complete}.
 * The last is a copy of the manifest, written when all files are verified and durable. After a
 * crash before that, the next attempt reuses the files that it still needs.
 */
final class StagedSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(StagedSnapshot.class);
  private static final String MANIFEST = "manifest";
  private static final String COMPLETE = "complete";
  private static final String FILES = "files";

  /** A snapshot leaves this much of the disk free, for the log. */
  private static final long FREE_BYTES_MIN = 24L << 20;

  private final Path dir;

  StagedSnapshot(Path dir) {
    this.dir = dir;
  }

  /** The staging folder in the data directory {@code data}. */
  static StagedSnapshot of(Path data) {
    return new StagedSnapshot(data.resolve("incoming"));
  }

  Path files() {
    return dir.resolve(FILES);
  }

  Path file(SnapshotFile file) {
    return files().resolve(file.getName());
  }

  /** The snapshot that waits to be installed; null: none does. */
  @Nullable SnapshotManifest complete() throws IOException {
    return read(COMPLETE);
  }

  /** Deletes a corrupt manifest, so that its files are fetched again. */
  private @Nullable SnapshotManifest read(String name) throws IOException {
    Path file = dir.resolve(name);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      return SealedManifest.open(Files.readAllBytes(file));
    } catch (InvalidProtocolBufferException e) {
      LOG.warn("discarding a partial snapshot download: {} is corrupt: {}", file, e.getMessage());
      Files.delete(file);
      Folders.sync(dir);
      return null;
    }
  }

  /**
   * Starts or resumes the download of {@code wanted}, and deletes files that are not part of it.
   */
  void begin(SnapshotManifest wanted) throws IOException {
    if (complete() != null) {
      throw new IllegalStateException("a snapshot waits to be installed in " + dir);
    }
    for (SnapshotFile file : wanted.getFilesList()) {
      if (!file.getName().matches("[A-Za-z0-9_-][A-Za-z0-9._-]*")) {
        throw new IOException("invalid file name in a snapshot: " + file.getName());
      }
    }
    Files.createDirectories(files());
    SnapshotManifest before = read(MANIFEST);
    Set<String> kept = new HashSet<>();
    if (before != null) {
      Set<SnapshotFile> same = new HashSet<>(wanted.getFilesList());
      same.retainAll(before.getFilesList());
      same.forEach(file -> kept.add(file.getName()));
    }
    for (Path file : Folders.files(files())) {
      if (!kept.contains(file.getFileName().toString())) {
        Files.delete(file);
      }
    }
    Folders.replace(dir.resolve(MANIFEST), SealedManifest.seal(wanted));
  }

  /**
   * Throws if the rest of {@code wanted} would fill the disk, which would end the replica at every
   * start. Tables that {@code state} seems to have take no space.
   */
  void requireRoom(SnapshotManifest wanted, Path state) throws IOException {
    long needed = FREE_BYTES_MIN;
    for (SnapshotFile file : wanted.getFilesList()) {
      boolean isThere = state.resolve(file.getName()).toFile().length() == file.getBytes();
      needed += isThere ? 0 : file.getBytes() - length(file);
    }
    FileStore disk = Files.getFileStore(dir);
    if (disk.getTotalSpace() > 0 && disk.getUsableSpace() < needed) {
      throw new IOException(
          "the snapshot needs %d MiB beside the present state, and the disk has %d MiB free: make"
                  .formatted(needed >> 20, disk.getUsableSpace() >> 20)
              + " room, or stop this replica, empty its directory and run 'ordinal format --join'");
    }
  }

  /** Whether {@code file} is missing or incomplete. */
  boolean lacks(SnapshotFile file) throws IOException {
    return !Files.exists(file(file)) || length(file) < file.getBytes();
  }

  /** The bytes of {@code file} that are downloaded. */
  long length(SnapshotFile file) throws IOException {
    Path path = file(file);
    return Files.exists(path) ? Files.size(path) : 0;
  }

  /** Hard-links {@code file} from the local {@code state}, if that has an identical table file. */
  boolean link(SnapshotFile file, Path state) throws IOException {
    Path there = state.resolve(file.getName());
    boolean same =
        TableFile.isNamed(file.getName())
            && Files.exists(there)
            && Files.size(there) == file.getBytes()
            && Folders.sha256(there).equals(file.getSha256());
    if (same) {
      Files.deleteIfExists(file(file));
      Files.createLink(file(file), there);
    }
    return same;
  }

  /** Marks the download as complete. All its files must be verified and synced. */
  void finish(SnapshotManifest manifest) throws IOException {
    Folders.sync(files());
    Folders.sync(dir);
    Folders.replace(dir.resolve(COMPLETE), SealedManifest.seal(manifest));
  }

  /** Replaces {@code state} with the downloaded files. Idempotent until {@link #drop}. */
  void replace(Path state) throws IOException {
    if (Files.exists(files())) {
      Path replaced = state.resolveSibling(state.getFileName() + ".replaced");
      if (Files.exists(state)) {
        Folders.delete(replaced);
        Files.move(state, replaced, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.move(files(), state, StandardCopyOption.ATOMIC_MOVE);
      Folders.sync(dir);
      Folders.sync(dir.resolve(".."));
      Folders.delete(replaced);
    }
  }

  /** Deletes the staging folder, its completion marker first. */
  void drop() throws IOException {
    if (Files.deleteIfExists(dir.resolve(COMPLETE))) {
      Folders.sync(dir);
    }
    Folders.delete(dir);
  }
}
