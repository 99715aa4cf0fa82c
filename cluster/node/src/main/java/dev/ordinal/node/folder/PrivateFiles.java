package dev.ordinal.node.folder;

import dev.ordinal.common.TextFile;
import dev.ordinal.server.files.Folders;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;

/** Small files that only their owner may read. */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Returns the text of {@code file}, however an editor saved it. */
  public static String read(Path file) {
    try {
      return TextFile.read(file);
    } catch (IOException e) {
      throw new UncheckedIOException(Complaint.words(e), e);
    }
  }

  /** Creates a folder that only its owner may enter, unless it exists. */
  public static void createFolder(Path dir) {
    try {
      Files.createDirectories(
          dir, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw new UncheckedIOException(Complaint.words(e), e);
    }
  }

  /** Replaces {@code file} atomically and durably, unless it has this text already. */
  public static void write(Path file, String text) {
    try {
      if (!Files.exists(file)
          || !Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8))) {
        createFolder(file.toAbsolutePath().resolveSibling(""));
        Folders.replaceSecret(file, text);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(Complaint.words(e), e);
    }
  }
}
