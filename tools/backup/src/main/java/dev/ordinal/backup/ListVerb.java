package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.HistoryId;
import dev.ordinal.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code ordinal backup list}. */
@Command(name = "list", description = "Shows the bases of a backup, and the moments that it has.")
final class ListVerb extends BackupVerb {
  private record Listing(
      String history,
      boolean encrypted,
      int objects,
      long bytes,
      List<Base> bases,
      int unfinishedBases,
      List<Range> restorable,
      List<String> problems,
      long unreadPieces) {}

  private record Base(long order, String time, long rows, long bytes) {}

  private record Range(long firstOrder, String firstTime, long lastOrder, String lastTime) {}

  @Override
  int run(Output output) {
    try (Archive archive = open()) {
      Listing listing = listing(archive);
      output.result(listing, () -> text(archive, listing));
      return listing.problems().isEmpty() ? 0 : BackupException.Kind.DAMAGED.exitCode();
    }
  }

  private static Listing listing(Archive archive) {
    Inspector inspector = new Inspector(archive);
    BackupCatalog catalog = inspector.inspect();
    List<Base> bases = new ArrayList<>();
    for (Chain chain : catalog.chains()) {
      BaseName name = chain.base();
      BaseManifest base = inspector.manifest(name);
      bases.add(new Base(name.order(), Output.time(name.timeMillis()), base.rows(), base.bytes()));
    }
    return new Listing(
        new HistoryId(archive.history()).toString(),
        archive.isEncrypted(),
        catalog.names().size(),
        catalog.bytesOf(catalog.names()),
        bases,
        catalog.unfinished().size(),
        catalog.restorable().stream().map(ListVerb::range).toList(),
        catalog.problems().stream().map(archive::addressOf).toList(),
        inspector.unread());
  }

  private static Range range(BackupCatalog.Restorable range) {
    return new Range(
        range.firstOrder(),
        Output.time(range.firstMillis()),
        range.lastOrder(),
        Output.time(range.lastMillis()));
  }

  private static String text(Archive archive, Listing listing) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: history %s, %s, %s, %s"
            .formatted(
                archive,
                listing.history(),
                listing.encrypted() ? "encrypted" : "not encrypted",
                Output.count(listing.objects(), "object"),
                Output.size(listing.bytes())));
    Table bases = new Table("BASE", "TIME", "ROWS", "SIZE");
    listing
        .bases()
        .forEach(
            base -> bases.row(base.order(), base.time(), base.rows(), Output.size(base.bytes())));
    lines.add(listing.bases().isEmpty() ? "no base is complete" : bases.text());
    if (listing.unfinishedBases() > 0) {
      lines.add("being written, or given up: " + Output.count(listing.unfinishedBases(), "base"));
    }
    if (listing.unreadPieces() > 0) {
      lines.add(
          "present but not read: %s; 'ordinal backup verify' reads all"
              .formatted(Output.count(listing.unreadPieces(), "piece")));
    }
    listing.restorable().forEach(range -> lines.add(text(range)));
    listing.problems().forEach(problem -> lines.add("damaged: " + problem));
    return String.join("\n", lines);
  }

  private static String text(Range range) {
    return range.firstOrder() == range.lastOrder()
        ? "restores order ID %,d (%s)".formatted(range.lastOrder(), range.lastTime())
        : "restores every order ID from %,d (%s) to %,d (%s)"
            .formatted(range.firstOrder(), range.firstTime(), range.lastOrder(), range.lastTime());
  }
}
