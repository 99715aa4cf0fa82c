package dev.ordinal.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers which container instance an agent is: in a file, so that it survives a restart. */
public final class Identity {
  private final Optional<Path> file;

  /** The ARN, if there is no file. */
  private volatile @Nullable String known;

  /**
   * @param file empty: it is kept in memory
   */
  public Identity(Optional<Path> file) {
    this.file = file.map(Path::toAbsolutePath);
  }

  /** A further file that belongs to this instance; empty: it has no files. */
  Optional<Path> sibling(String extension) {
    return file.map(own -> own.resolveSibling(own.getFileName() + "." + extension));
  }

  /** The ARN of the instance; empty: there is none yet. */
  public Optional<String> read() {
    try {
      return file.isPresent() && Files.exists(file.get())
          ? Optional.of(Files.readString(file.get()).strip())
          : Optional.ofNullable(known);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file.get(), e);
    }
  }

  void write(String instance) {
    if (file.isEmpty()) {
      known = instance;
      return;
    }
    try {
      Files.createDirectories(file.get().getParent());
      // Other processes read the file, and must not find it empty.
      Path draft = file.get().resolveSibling(file.get().getFileName() + ".draft");
      Files.writeString(draft, instance + "\n");
      Files.move(draft, file.get(), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file.get(), e);
    }
  }
}
