package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ArchiveOptions;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A verb that works on one backup. */
abstract class BackupVerb extends Verb {
  @Parameters(paramLabel = "DEST", description = "A folder, or s3://BUCKET/PREFIX.")
  private String address = "";

  @Mixin private final ArchiveOptions options = new ArchiveOptions();

  @Option(names = "--json", description = "Print JSON, one object a line.")
  private boolean json;

  /** Does the work, and returns the exit code. */
  abstract int run(Output output) throws Exception;

  @Override
  public final Integer call() throws Exception {
    try (Output output = new Output(out(), err(), json)) {
      return run(output);
    }
  }

  final Archive open() {
    return options.open(address);
  }

  final Archive openFor(long history) {
    return options.openFor(address, history);
  }
}
