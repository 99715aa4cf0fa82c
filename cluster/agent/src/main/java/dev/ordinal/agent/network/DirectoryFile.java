package dev.ordinal.agent.network;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.network.Directory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the directory for the next agent. It exists while the machine is in a network. */
public final class DirectoryFile {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryFile.class);
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final Path file;
  private Directory saved = Directory.EMPTY;

  /** Finds it in the folder of an agent. */
  public DirectoryFile(Path folder) {
    this.file = folder.resolve("directory.json");
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /** Returns the directory; empty: only a manager can tell. */
  public Optional<Directory> read() {
    try {
      return exists()
          ? Optional.of(Directory.EMPTY.after(MAPPER.readValue(file, Directory.Update.class)))
          : Optional.empty();
    } catch (JacksonException damaged) {
      LOG.atWarn()
          .setCause(damaged)
          .log("the saved directory cannot be read; waiting for a manager");
      return Optional.empty();
    }
  }

  /** A full disk must not stop the network, so a failure is only logged. */
  void write(Directory directory) {
    try {
      if (!directory.equals(saved)) {
        saved = directory;
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.write(draft, MAPPER.writeValueAsBytes(directory.whole()));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the directory cannot be saved");
    }
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
    saved = Directory.EMPTY;
  }
}
