package dev.ordinal.manager;

import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.ArchiveTrimmer;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.history.EarlyDeletion;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.AnyClusterOption;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster history}. */
@Command(
    name = "history",
    sortOptions = false,
    description = "Shows the archive of ended tasks and jobs of all clusters, or sets its bounds.")
final class HistoryVerb extends ClusterVerb {
  @Within(min = 1)
  @Option(
      names = "--mib",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "Delete the oldest records above this size. A new store has 4096.")
  private @Nullable Integer mebibytes;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description = "Keep the outcomes of jobs and wishes for this time. A new store has 1d.")
  private @Nullable Duration keep;

  @Mixin private AnyClusterOption cluster = new AnyClusterOption();

  @Mixin private JsonOption json = new JsonOption();

  private record Result(
      long tasks,
      long jobs,
      @Nullable Instant oldest,
      long bytes,
      long limitBytes,
      long effectiveLimitBytes,
      long keepSeconds) {}

  @Override
  protected int run(VerbContext context) {
    cluster.check(context);
    context.rights().requireAll(mebibytes != null || keep != null);
    Clusters store = context.store();
    Catalog seen = store.current();
    OutcomeRetention retention =
        keep == null
            ? OutcomeRetention.of(seen)
            : store.change(new OutcomeRetention(keep.toSeconds())::writeTo);
    ArchiveLimit limit =
        mebibytes == null
            ? ArchiveLimit.of(seen)
            : store.change(new ArchiveLimit((long) mebibytes << 20)::writeTo);
    Result result =
        new Result(
            count(seen, "tasks"),
            count(seen, "jobs"),
            oldest(store),
            Archive.size(seen, ArchiveKeys.BYTES),
            limit.bytes(),
            limit.effectiveBytes(store.client()),
            retention.seconds());
    json.printOr(result, () -> print(result));
    EarlyDeletion.warning(seen).ifPresent(err()::println);
    return 0;
  }

  private void print(Result result) {
    out()
        .printf(
            Locale.ROOT,
            "tasks   %,d%njobs    %,d%noldest  %s%nsize    %,d MiB%nlimit   %,d MiB%s%n"
                + "keep    %s%n",
            result.tasks(),
            result.jobs(),
            Objects.toString(result.oldest(), "-"),
            Math.ceilDiv(result.bytes(), 1 << 20),
            result.effectiveLimitBytes() >> 20,
            result.effectiveLimitBytes() < result.limitBytes()
                ? ", lowered by the store's quota"
                : "",
            Durations.textWithoutDays(Duration.ofSeconds(result.keepSeconds())));
  }

  private static long count(Catalog seen, String kind) {
    return seen.view()
        .scan(Keys.ARCHIVE_SIZE.under(kind))
        .mapToLong(row -> row.counter().value())
        .sum();
  }

  private static @Nullable Instant oldest(Clusters store) {
    return new ArchiveTrimmer(store)
        .oldest(EnumSet.allOf(Bundle.Kind.class), 1).stream()
            .map(row ->
                Instant.ofEpochMilli(Bundle.endMillis(row.key())).truncatedTo(ChronoUnit.SECONDS))
            .findFirst()
            .orElse(null);
  }
}
