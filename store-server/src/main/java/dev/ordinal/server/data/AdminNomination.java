package dev.ordinal.server.data;

import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file in the data directory that asks the server to make an identity an administrator.
 *
 * @param first whether it applies only to a store without rules, and also turns access control on
 */
public record AdminNomination(String identity, boolean first) {
  private static final String FILE = "administrator";
  private static final String FIRST = "first";

  /** Writes the file into {@code dir}. The server need not be running. */
  public void leaveIn(Path dir) {
    Folders.replace(dir.resolve(FILE), identity + "\n" + (first ? FIRST + "\n" : ""));
  }

  /** Null if {@code dir} has no such file. */
  public static @Nullable AdminNomination in(Path dir) {
    List<String> lines =
        Folders.poll(dir.resolve(FILE), text -> text.lines().toList()).orElse(List.of());
    return lines.isEmpty()
        ? null
        : new AdminNomination(lines.getFirst(), lines.lastIndexOf(FIRST) > 0);
  }

  /** Deletes the file, once it is applied or obsolete. */
  public static void removeFrom(Path dir) {
    try {
      Files.deleteIfExists(dir.resolve(FILE));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write into " + dir, e);
    }
  }
}
