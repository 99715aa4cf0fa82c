package dev.ordinal.agent.output;

import dev.ordinal.common.Internal;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the other users of the machine out of what tasks write, which may hold secrets. */
@Internal
public final class PrivateFolders {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateFolders.class);
  private static final Set<PosixFilePermission> FOLDER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

  /** Marks the folder of a container that runs as another user. */
  private static final int STICKY = 0b1_000_000_000;

  private PrivateFolders() {}

  /** Creates a folder and its missing parents, all only for the agent's user. */
  public static Path create(Path folder) throws IOException {
    return Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER));
  }

  /** Opens a file for writing, and creates it only for the agent's user if it is missing. */
  static FileOutputStream open(Path file, boolean appends) throws IOException {
    if (Files.notExists(file)) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
    }
    return new FileOutputStream(file.toFile(), appends);
  }

  /** Closes a folder, and with it all that it holds. One that is shared with a task stays so. */
  public static void close(Path folder) {
    try {
      if (Files.isDirectory(folder)
          && ((int) Files.getAttribute(folder, "unix:mode") & STICKY) == 0) {
        Files.setPosixFilePermissions(folder, FOLDER);
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("folder", folder)
          .setCause(e)
          .log("other users can read the output of tasks");
    }
  }

  /** The oldest first; none if {@code parent} cannot be read. */
  public static List<Path> subfolders(Path parent) {
    File[] found = parent.toFile().listFiles(File::isDirectory);
    return Stream.of(found == null ? new File[0] : found)
        .map(file -> Map.entry(file.toPath(), file.lastModified()))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }
}
