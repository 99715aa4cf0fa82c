package dev.ordinal.node.verb;

import dev.ordinal.backup.destination.DestinationOptions;
import dev.ordinal.node.folder.PrivateFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach a cluster's backup, and to open its keys: a picocli mixin. */
final class BackupOptions extends DestinationOptions {
  private static final int LENGTH_MIN = 16;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "A file with the backup's passphrase, of at least 16 characters.")
  private @Nullable Path file;

  boolean isGiven() {
    return file != null || isS3Given();
  }

  Optional<String> passphraseIfGiven() {
    return file == null ? Optional.empty() : Optional.of(passphrase());
  }

  String passphrase() {
    if (file == null) {
      throw new IllegalArgumentException(
          "give the backup's passphrase with --passphrase-file FILE");
    }
    String text = PrivateFiles.read(file).strip();
    if (text.length() < LENGTH_MIN) {
      throw new IllegalArgumentException(
          "the passphrase in %s has %d characters, and needs %d; 'openssl rand -hex 16' makes one"
              .formatted(file, text.length(), LENGTH_MIN));
    }
    return text;
  }
}
