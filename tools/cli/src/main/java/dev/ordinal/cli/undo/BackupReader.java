package dev.ordinal.cli.undo;

import dev.ordinal.terminal.MomentArgument;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import picocli.CommandLine.Command;

/**
 * Reads a past moment from a backup. The backup module provides this service. An implementation is
 * a picocli mixin, with the options that reach and decrypt a backup.
 */
public interface BackupReader {
  /** Whether any of this reader's options was given. */
  boolean hasOptions();

  /** Loads a moment of the backup at {@code address}, and reports its progress in lines. */
  PastRows open(String address, MomentArgument moment, Consumer<String> progress);

  /** Returns a new reader. */
  static BackupReader load() {
    return ServiceLoader.load(BackupReader.class).findFirst().orElseGet(Absent::new);
  }

  /** Keeps the other verbs working while the backup module is not built. */
  @Command
  final class Absent implements BackupReader {
    @Override
    public boolean hasOptions() {
      return false;
    }

    @Override
    public PastRows open(String address, MomentArgument moment, Consumer<String> progress) {
      throw new IllegalArgumentException(
          "--from needs ordinal-backup on the class path; run './ordinal build'");
    }
  }
}
