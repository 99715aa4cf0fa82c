package dev.ordinal.server.data;

import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A data directory that a restore is writing. Two files make that safe to interrupt (I28):
 *
 * <ul>
 *   <li>{@code ordinal-restore.begun} is written first, and locked while the restore runs. A later
 *       restore may erase a directory that has it. A server deletes it at its first start.
 *   <li>{@code ordinal-restore.done} is written last. Without it, no server starts, and nothing
 *       formats the directory.
 * </ul>
 */
public final class RestoredFolder implements AutoCloseable {
  private static final String BEGUN = "ordinal-restore.begun";
  private static final String DONE = "ordinal-restore.done";

  /** All else that a restore makes, with the drafts that a kill can leave. It erases no more. */
  private static final Pattern MADE =
      Pattern.compile(
          "identity(\\.copy)?|log|state(\\.tmp)?"
              + "|(profile|members|ordinal-restore\\.done)(\\.new)?");

  /** A new file system has this directory. */
  private static final String LOST_AND_FOUND = "lost+found";

  private final Path dir;
  private final FileChannel begun;

  private RestoredFolder(Path dir, FileChannel begun) {
    this.dir = dir;
    this.begun = begun;
  }

  /** Throws {@link ConfigRefused} unless a restore may write {@code dir}. It changes nothing. */
  public static void requireFree(Path dir) throws IOException {
    boolean isOfRestore = Files.exists(dir.resolve(BEGUN));
    for (Path each : Files.exists(dir) ? contents(dir) : List.<Path>of()) {
      if (!isOfRestore || !isMadeByRestore(each)) {
        throw new ConfigRefused(
            "cannot restore into %s: it holds '%s'; use an empty directory"
                .formatted(dir, each.getFileName()));
      }
    }
  }

  private static boolean isMadeByRestore(Path entry) {
    return MADE.matcher(String.valueOf(entry.getFileName())).matches();
  }

  /** Takes {@code dir} for a restore, and erases what an earlier restore left in it. */
  public static RestoredFolder begin(Path dir) throws IOException {
    requireFree(dir);
    DataDirectory.create(dir);
    // Beside other files, a marker that is missing now was deleted by a server that has started.
    FileChannel begun =
        contents(dir).isEmpty()
            ? FileChannel.open(
                dir.resolve(BEGUN), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
            : FileChannel.open(dir.resolve(BEGUN), StandardOpenOption.WRITE);
    try {
      if (!lock(begun)) {
        throw new ConfigRefused(
            "another restore is writing %s, or a server is starting on it".formatted(dir));
      }
      requireFree(dir);
      RestoredFolder folder = new RestoredFolder(dir, begun);
      folder.erase();
      return folder;
    } catch (IOException | RuntimeException e) {
      begun.close();
      throw e;
    }
  }

  private static boolean lock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException inThisProcess) {
      return false;
    }
  }

  /** Leaves only the file that says that a restore has begun. */
  public void erase() throws IOException {
    Files.deleteIfExists(dir.resolve(DONE));
    Folders.sync(dir);
    for (Path each : contents(dir)) {
      if (isMadeByRestore(each)) {
        Folders.delete(each);
      }
    }
  }

  private static List<Path> contents(Path dir) throws IOException {
    List<Path> kept = List.of(dir.resolve(BEGUN), dir.resolve(LOST_AND_FOUND));
    try (Stream<Path> entries = Files.list(dir)) {
      return entries.filter(each -> !kept.contains(each)).sorted().toList();
    }
  }

  /** Where the state belongs. */
  public Path state() {
    return dir.resolve(Formatting.STATE);
  }

  /**
   * Adds all but the state. The log is compacted through {@code base}, the slot of the state. So a
   * node that lacks the state cannot replay the log from the start, and fetches a snapshot.
   */
  public void format(Identity founder, Members members, Profile profile, LogPoint base) {
    Folders.replace(dir.resolve(Formatting.PROFILE), profile.label() + "\n");
    LastAddresses.remember(dir, members);
    DataDirectory.format(dir, founder, Formatting.firstConfiguration(founder, members));
    Opened.Clean opened = DataFolder.openLog(dir);
    try (LogStore log = opened.log()) {
      log.write(opened.recovered().writeGroup() + 1, List.of(new LogChange.RaiseBase(base)));
    }
  }

  /** Lets a server start. Everything else must be durable. */
  public void finish() {
    Folders.replace(dir.resolve(DONE), "");
  }

  /** Throws {@link ConfigRefused} if a restore into {@code dir} has begun and not finished. */
  static void requireFinished(Path dir) {
    if (Files.exists(dir.resolve(BEGUN)) && !Files.exists(dir.resolve(DONE))) {
      throw new ConfigRefused(
          ("the restore into %s has not finished: run 'ordinal backup restore' again,"
                  + " or 'ordinal etcd import' if that began it")
              .formatted(dir));
    }
  }

  /** For a server that starts on {@code dir}: from now on, no restore erases it. */
  public static void adopt(Path dir) {
    try {
      if (Files.exists(dir.resolve(BEGUN))) {
        deleteMarker(dir);
      }
      if (Files.exists(dir.resolve(DONE))) {
        Files.delete(dir.resolve(DONE));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write into " + dir, e);
    }
  }

  /** Holds the lock meanwhile, so that no restore erases what a server is about to use. */
  private static void deleteMarker(Path dir) throws IOException {
    try (FileChannel begun = FileChannel.open(dir.resolve(BEGUN), StandardOpenOption.WRITE)) {
      if (!lock(begun)) {
        throw new ConfigRefused("a restore is writing %s: wait for it".formatted(dir));
      }
      requireFinished(dir);
      Files.delete(dir.resolve(BEGUN));
      Folders.sync(dir);
    }
  }

  @Override
  public void close() throws IOException {
    begun.close();
  }
}
