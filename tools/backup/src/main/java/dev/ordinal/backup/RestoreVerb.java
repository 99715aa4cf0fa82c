package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.restore.MomentFinder;
import dev.ordinal.backup.restore.RestorePoint;
import dev.ordinal.client.HistoryId;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.server.backup.Restore;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.backup.RestoredStore;
import dev.ordinal.terminal.MomentArgument;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal backup restore}. */
@Command(
    name = "restore",
    description = {
      "Makes the data directories of a new store, as the saved one was at a moment.",
      "It changes neither the backup nor a directory in use, and can be repeated if it is killed."
    })
final class RestoreVerb extends BackupVerb {

  @SuppressWarnings("NullAway.Init") // picocli requires it
  @Option(
      names = "--to",
      required = true,
      paramLabel = "MOMENT",
      converter = MomentArgument.Converter.class,
      description = "The moment: " + MomentArgument.FORMS + ".")
  private MomentArgument moment;

  @Mixin private final RestoreTarget store = new RestoreTarget();

  @Within(min = 0, max = 1L << 62)
  @Option(
      names = "--above",
      paramLabel = "ORDER_ID",
      description =
          "New order IDs begin 10^12 above this. Default: the microseconds since 1970, or the"
              + " end of the backup if the clock is behind it.")
  private @Nullable Long above;

  @Within(min = 0)
  @Option(
      names = "--base",
      paramLabel = "ORDER_ID",
      description = "Use no base after this order ID, for example because it is damaged.")
  private @Nullable Long baseMax;

  @Option(names = "--dry-run", description = "Show the chosen transaction, and write nothing.")
  private boolean dryRun;

  private record Planned(String event, long to, long base, long above, UUID cluster) {}

  private record Restored(
      String event,
      UUID cluster,
      String history,
      long firstOrder,
      long rows,
      long leases,
      List<String> start) {}

  @Override
  int run(Output output) throws InterruptedException {
    checkOptions();
    try (Archive archive = open()) {
      BackupCatalog catalog = new Inspector(archive).inspect();
      MomentFinder finder = new MomentFinder(archive, catalog);
      RestorePoint point = finder.find(moment, Objects.requireNonNullElse(baseMax, Long.MAX_VALUE));
      long end = catalog.lastOrder();
      long highest = Objects.requireNonNullElse(above, Restore.aboveNow(end));
      if (!Beginnings.covers(highest, end)) {
        throw usage(
            "--above is %d, but the backup reaches order ID %d; stop its follower if it runs"
                .formatted(highest, end));
      }
      ChosenMoment chosen = ChosenMoment.of(point, finder, end);
      output.result(chosen, chosen::text);
      catalog.problems().stream()
          .filter(problem -> !point.loss().equals(Optional.of(problem)))
          .forEach(problem -> output.note("warning: " + archive.addressOf(problem)));
      point.loss().ifPresent(loss -> warnOf(archive.addressOf(loss), output));
      output.note("warning: rights that were revoked after that moment return; revoke them again");
      if (dryRun) {
        printPlan(
            new Planned("planned", point.order(), chosen.base(), highest, store.cluster()), output);
      } else {
        restore(archive, point, store.plan(point.order(), highest), output);
      }
    }
    return 0;
  }

  private static void warnOf(String loss, Output output) {
    output.note(
        "warning: %s; leases and settings that changed after the last transaction may be lost"
            .formatted(loss));
  }

  private void checkOptions() {
    store.check();
    if (!dryRun && !store.hasDirectories()) {
      throw usage("name where to restore: --data DIR for all replicas, or --node N --dir DIR");
    }
    if (store.isOneNode()
        && (above == null || baseMax == null || !(moment instanceof MomentArgument.AtOrder))) {
      throw usage(
          "--node needs an order ID in --to, --base and --above, so that all restore the same;"
              + " --dry-run without --node prints them");
    }
  }

  private static void printPlan(Planned plan, Output output) {
    output.result(
        plan,
        () ->
            """
            nothing was written; to restore each member on its own machine, give all of them:
              --to %d --base %d --above %d --cluster %s\
            """
                .formatted(plan.to(), plan.base(), plan.above(), plan.cluster()));
  }

  private void restore(Archive archive, RestorePoint point, RestorePlan plan, Output output)
      throws InterruptedException {
    List<Path> used = plan.folders().values().stream().filter(RestoreVerb::hasFiles).toList();
    RestoredStore made;
    try (Restore restore = new Restore(plan)) {
      used.forEach(dir -> output.note("replacing an earlier restore, never started, in " + dir));
      made = point.load(new ChainReader(archive, output::progress), restore, restore::finish);
    } catch (BackupException e) {
      boolean isOfBase = String.valueOf(e.getMessage()).contains(point.chain().base() + "/");
      throw e.kind() == Kind.DAMAGED && isOfBase && point.chain().base().order() > 0
          ? Kind.DAMAGED.of(
              "%s; --base %d tries an older base", e.getMessage(), point.chain().base().order() - 1)
          : e;
    }
    Restored restored =
        new Restored(
            "restored",
            made.cluster(),
            new HistoryId(made.history()).toString(),
            made.firstOrder(),
            made.rows(),
            made.leases(),
            store.startCommands(plan, ""));
    output.result(restored, () -> text(restored));
  }

  private static boolean hasFiles(Path dir) {
    String[] names = dir.toFile().list();
    return names != null && Stream.of(names).anyMatch(name -> !name.equals("lost+found"));
  }

  private static String text(Restored made) {
    return """
    restored %s and %s as cluster %s
    the new history %s begins at order ID %,d
    start it with:
      %s\
    """
        .formatted(
            Output.count(made.rows(), "row"),
            Output.count(made.leases(), "lease"),
            made.cluster(),
            made.history(),
            made.firstOrder(),
            String.join("\n  ", made.start()));
  }
}
