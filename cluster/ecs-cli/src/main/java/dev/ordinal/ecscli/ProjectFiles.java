package dev.ordinal.ecscli;

import dev.ordinal.common.TextFile;
import dev.ordinal.ecscli.compose.ComposeContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives Compose projects the files of this machine. */
final class ProjectFiles {
  private static final int BYTES_MAX = 4 << 20;

  private ProjectFiles() {}

  static ComposeContext context(Path folder, Map<String, String> variables) {
    return new ComposeContext(
        folder.toAbsolutePath().normalize().toString(),
        new TreeMap<>(variables),
        ProjectFiles::read);
  }

  private static Optional<String> read(String path) {
    Path file = Path.of(path);
    // Python's virtual environments are often folders called .env.
    if (Files.isDirectory(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException(
            "a file of a project has at most %d MiB, %s has more".formatted(BYTES_MAX >> 20, path));
      }
      return Optional.of(TextFile.decode(path, bytes));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (AccessDeniedException denied) {
      throw new IllegalArgumentException(path + " cannot be read: permission denied", denied);
    } catch (IOException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }
}
