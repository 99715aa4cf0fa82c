package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Judges the folders that tasks use by what they were before, even before a reboot. A mount point
 * whose mount is missing looks like any other folder. Its calls may block, as those of {@link
 * Folders} do.
 */
final class KnownFolders {
  private static final Logger LOG = LoggerFactory.getLogger(KnownFolders.class);
  private static final int FOLDERS_MAX = 1_000;

  private final Path file;

  /** Whether each path was a mount, the oldest first. A service's path follows its name. */
  private final SequencedMap<String, Boolean> known = new LinkedHashMap<>();

  KnownFolders(Path file) {
    this.file = file;
    try {
      JsonMapper.shared()
          .readTree(Files.readString(file))
          .forEachEntry((path, isMount) -> known.put(path, isMount.asBoolean(false)));
    } catch (IOException | JacksonException none) {
      LOG.atDebug().setCause(none).log("no folder is known from an earlier agent");
    }
  }

  /** Says whether a task may use this folder as a shared file system. */
  Finding ofFileSystem(String path) throws IOException {
    Path folder = Path.of(path);
    Finding found = Folders.examine(folder);
    if (found.is(Finding.State.BROKEN)) {
      return Finding.broken("%s fails: %s".formatted(path, found.why()));
    } else if (found.is(Finding.State.UNKNOWN) || !Files.isDirectory(folder)) {
      return Finding.broken("%s is not a folder that the agent can read; mount it".formatted(path));
    } else if (found.is(Finding.State.PLAIN) && wasMount(path).orElse(false)) {
      return unmounted(path);
    } else if (found.is(Finding.State.PLAIN)
        && wasMount(path).isEmpty()
        && Folders.isEmpty(folder)) {
      return Finding.broken(
          "%s is empty and no mount point; mount it, or put a file into it".formatted(path));
    }
    put(path, found);
    return found;
  }

  /** Says whether a path still has the data that a service has left there. */
  Finding ofData(String service, String path) {
    Finding found = Folders.examine(Path.of(path));
    Optional<Boolean> wasMount = wasMount(service + path);
    if (wasMount.isPresent() && Files.notExists(Path.of(path))) {
      return Finding.broken(path + " is missing; restore or mount it");
    }
    return found.is(Finding.State.PLAIN) && wasMount.orElse(false) ? unmounted(path) : found;
  }

  private static Finding unmounted(String path) {
    return Finding.broken(path + " is no longer mounted; mount it");
  }

  /**
   * Remembers what a path of a service is now.
   *
   * @param isAdopted whether its task has started earlier, perhaps on a mount that has gone since
   */
  Finding note(String service, String path, boolean isAdopted) {
    Finding found = Folders.examine(Path.of(path));
    if ((found.is(Finding.State.MOUNTED) || found.is(Finding.State.PLAIN))
        && !(isAdopted && wasMount(service + path).isPresent())) {
      put(service + path, found);
    }
    if (found.is(Finding.State.MOUNTED)) {
      put(path, found); // A file system may have the same path.
    }
    return found;
  }

  private synchronized Optional<Boolean> wasMount(String path) {
    return Optional.ofNullable(known.get(path));
  }

  private synchronized void put(String path, Finding found) {
    boolean isMount = found.is(Finding.State.MOUNTED);
    if (Objects.equals(known.putLast(path, isMount), isMount)) {
      return;
    } else if (known.size() > FOLDERS_MAX) {
      var _ = known.pollFirstEntry();
    }
    try {
      Path draft = file.resolveSibling(file.getFileName() + ".new");
      Files.writeString(draft, JsonMapper.shared().writeValueAsString(known));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failure) {
      LOG.atWarn().setCause(failure).log("the next agent will not know which folders are mounts");
    }
  }
}
