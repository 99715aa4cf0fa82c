package dev.ordinal.backup.archive;

import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.DestinationOptions;
import dev.ordinal.backup.format.BackupKey;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach and decrypt a backup: a picocli mixin. */
public final class ArchiveOptions extends DestinationOptions {
  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description = "The key of an encrypted backup: 64 hexadecimal digits.")
  private @Nullable Path keyFile;

  /** Whether any of these options was given. */
  public boolean isGiven() {
    return keyFile != null || isS3Given();
  }

  /** Opens the existing backup at {@code address}. */
  public Archive open(String address) {
    return open(address, Archive::open);
  }

  /** Opens the backup of {@code history} at {@code address}, and begins one if there is none. */
  public Archive openFor(String address, long history) {
    return open(address, (destination, key) -> Archive.openFor(destination, key, history));
  }

  private Archive open(String address, BiFunction<Destination, @Nullable BackupKey, Archive> how) {
    BackupKey key = keyFile == null ? null : BackupKey.read(keyFile);
    Destination destination = destination(address);
    try {
      return how.apply(destination, key);
    } catch (RuntimeException e) {
      destination.close();
      throw e;
    }
  }
}
