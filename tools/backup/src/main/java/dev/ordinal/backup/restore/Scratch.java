package dev.ordinal.backup.restore;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.server.backup.ScratchState;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A state in a private temporary folder, which is deleted when this closes or the program ends. */
final class Scratch implements AutoCloseable {
  private final Path folder;
  private final Thread atExit = Thread.ofPlatform().unstarted(this::delete);
  private final ScratchState state;

  Scratch(Path parent, long order) {
    try {
      this.folder = Files.createTempDirectory(Files.createDirectories(parent), "ordinal-backup-");
    } catch (IOException e) {
      throw new BackupException(
          BackupException.Kind.INVALID,
          "cannot make a scratch folder in %s: %s".formatted(parent, Complaint.words(e)),
          e);
    }
    Runtime.getRuntime().addShutdownHook(atExit);
    this.state = new ScratchState(folder.resolve("state"), order);
  }

  ScratchState state() {
    return state;
  }

  @Override
  public void close() {
    state.close();
    delete();
    Runtime.getRuntime().removeShutdownHook(atExit);
  }

  private void delete() {
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      System.err.println("cannot delete the scratch folder %s: %s".formatted(folder, e));
    }
  }
}
