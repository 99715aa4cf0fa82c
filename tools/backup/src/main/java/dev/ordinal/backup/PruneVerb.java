package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal backup prune}. */
@Command(
    name = "prune",
    description = {
      "Deletes the old history of a backup.",
      "It keeps all files that a retained moment needs, and always the newest base."
    })
final class PruneVerb extends BackupVerb {
  @SuppressWarnings("NullAway.Init") // picocli requires it
  @Option(
      names = "--keep",
      required = true,
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description = "How much history stays restorable, such as 36h or 7d.")
  private Duration keep;

  @Option(names = "--dry-run", description = "Show what would be deleted, and delete nothing.")
  private boolean dryRun;

  private record Pruned(
      String event, boolean dryRun, int bases, int objects, long bytes, long firstOrder) {}

  @Override
  int run(Output output) throws InterruptedException {
    try (Archive archive = open()) {
      Pruning pruning = Pruning.plan(archive, Instant.now(), keep, output::progress);
      if (!dryRun) {
        pruning.run(output::progress);
      }
      print(pruning, dryRun, output);
      pruning
          .obstacles()
          .forEach(
              problem -> output.note("warning: %s; the base before it is kept".formatted(problem)));
      return pruning.obstacles().isEmpty() ? 0 : BackupException.Kind.DAMAGED.exitCode();
    }
  }

  static void print(Pruning pruning, boolean dryRun, Output output) {
    Pruned pruned =
        new Pruned(
            "pruned",
            dryRun,
            pruning.expiredBases(),
            pruning.objects().size(),
            pruning.bytes(),
            pruning.firstKeptOrder());
    output.result(
        pruned,
        () ->
            "%s %s (%s, %s); the backup %s at order ID %,d"
                .formatted(
                    dryRun ? "would delete" : "deleted",
                    Output.count(pruned.bases(), "base"),
                    Output.count(pruned.objects(), "object"),
                    Output.size(pruned.bytes()),
                    dryRun ? "would begin" : "begins",
                    pruned.firstOrder()));
  }
}
