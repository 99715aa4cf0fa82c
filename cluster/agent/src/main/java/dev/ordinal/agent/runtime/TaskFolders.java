package dev.ordinal.agent.runtime;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the folders of the ended tasks of a {@link ProcessRuntime}. Thread-safe. */
final class TaskFolders {
  /** This many folders stay in which the task has left no file. Each costs the disk four inodes. */
  static final int UNUSED_MAX = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(TaskFolders.class);

  /** The folder of a task stays for as long as the manager describes it by default. */
  private static final Duration KEPT = Duration.ofDays(1);

  private final Path folder;
  private final Predicate<Path> isInUse;

  /** Holds the IDs of the latest tasks whose end a manager has stored, the oldest first. */
  private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();

  TaskFolders(Path folder, Predicate<Path> isInUse) {
    this.folder = folder;
    this.isInUse = isInUse;
  }

  /** Until this call, the folder tells a later agent that the task has run. */
  void endReported(String task) {
    reported.add(task);
  }

  /** Deletes the unused folders above the bound, and all of tasks that ended a day ago. */
  synchronized void sweep(Instant now) {
    for (int excess = reported.size() - UNUSED_MAX; excess > 0; excess--) {
      Path task = folder.resolve(reported.remove());
      deleteIfAll(task, file -> isOfAgent(task, file));
    }
    if (Files.exists(folder)) {
      deleteOlderThan(now.minus(KEPT));
    }
  }

  private static boolean isOfAgent(Path task, Path file) {
    return task.relativize(file).getNameCount() == 1
        ? Files.isDirectory(file)
        : file.endsWith(ProcessFamily.FILE)
            || (file.endsWith(ProcessOutput.FILE) && Files.isSymbolicLink(file));
  }

  private void deleteOlderThan(Instant limit) {
    Predicate<Path> isOld = file -> file.toFile().lastModified() < limit.toEpochMilli();
    // Nearly all folders are young, and cost only one look.
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(folder, isOld::test)) {
      tasks.forEach(task -> deleteIfAll(task, isOld));
    } catch (IOException | DirectoryIteratorException e) {
      LOG.atWarn().setCause(e).log("the folders of ended tasks cannot be listed");
    }
  }

  /** It tests the folder, those of its containers, and their entries. */
  private void deleteIfAll(Path task, Predicate<Path> mayGo) {
    if (!Files.isDirectory(task) || isInUse.test(task)) {
      return;
    }
    try (Stream<Path> files = Files.walk(task, 2)) {
      if (files.allMatch(mayGo)) {
        MoreFiles.deleteRecursively(task, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.atWarn().setCause(e).log("the folder of an ended task cannot be deleted");
    }
  }
}
