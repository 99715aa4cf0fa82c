package dev.ordinal.replay;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ArchiveOptions;
import dev.ordinal.backup.restore.BackupSpan;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.program.ClusterOptions;
import dev.ordinal.replay.source.JournalSource;
import dev.ordinal.replay.source.RecordedSpan;
import dev.ordinal.replay.source.SpanReader;
import dev.ordinal.terminal.MomentArgument;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A span of a real cluster: a picocli mixin. */
final class SpanOptions {
  @Option(
      names = "--since",
      paramLabel = "MOMENT",
      converter = MomentArgument.Converter.class,
      description = "Replay a real cluster from this moment: " + MomentArgument.FORMS + ".")
  private @Nullable MomentArgument since;

  @Option(
      names = "--until",
      paramLabel = "MOMENT",
      converter = MomentArgument.Converter.class,
      defaultValue = "latest",
      description = "The end of the span. Default: the last transaction.")
  private MomentArgument until = new MomentArgument.Latest();

  @Option(
      names = "--from",
      paramLabel = "DEST",
      description = "Read the span from this backup: a folder, or s3://BUCKET/PATH.")
  private @Nullable String backup;

  @Mixin private ClusterOptions store = new ClusterOptions();
  @Mixin private ArchiveOptions archive = new ArchiveOptions();

  RecordedSpan read(@Nullable Duration restartCost, Consumer<String> progress) {
    if (since == null) {
      throw new IllegalArgumentException("say where the span begins, such as --since '1d ago'");
    }
    SpanReader reader = new SpanReader(store.cluster(), since, until, restartCost);
    if (backup != null) {
      try (Archive opened = archive.open(backup);
          BackupSpan span = BackupSpan.open(opened, since, until, progress)) {
        return reader.read(new JournalSource.Saved(span), progress);
      }
    } else if (archive.isGiven()) {
      throw new IllegalArgumentException(
          "--key-file and the --s3 options need a backup; name it with --from");
    }
    try (OrdinalClient client =
        OrdinalClient.builder(store.addresses()).name("ordinal replay").build()) {
      return reader.read(JournalSource.of(client, since, until), progress);
    }
  }
}
