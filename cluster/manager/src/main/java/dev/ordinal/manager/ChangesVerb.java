package dev.ordinal.manager;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.history.ChangeSearch;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.OneClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster changes}. */
@Command(
    name = "changes",
    sortOptions = false,
    description = "Lists who has changed what, run a command in a task, or been refused.")
final class ChangesVerb extends OneClusterVerb {
  private static final int RECORDS_A_PART = 1_000;

  private static final Pattern ID =
      Pattern.compile("\\b([0-9a-f]{8})(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b");

  @Option(names = "--caller", paramLabel = "NAME", description = "Only changes by this identity.")
  private String caller = "";

  @Option(
      names = "--resource",
      paramLabel = "[KIND/]NAME",
      description = "Only changes to this resource, such as web, job/train or a task's ID.")
  private String resource = "";

  @Option(
      names = "--kind",
      paramLabel = "change|shell|refusal",
      split = ",",
      description = "Only these kinds.")
  private List<ChangeRecord.Kind> kinds = List.of();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = Grammar.Since.class,
      description = "Only newer ones: an age such as 2h, or a time with a zone.")
  private @Nullable Instant since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = Grammar.Since.class,
      description = "Only older ones, in the same form.")
  private @Nullable Instant until;

  @Within(min = 1, max = 10_000)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most records to show" + Extent.LIMIT_HELP)
  private int limit = 100;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  protected int run(VerbContext context) {
    String cluster = cluster(context.rights(), ClusterRight.READ_CLUSTER);
    // The records of a deleted cluster stay readable.
    var _ = context.store().current().cluster(cluster).orElseThrow(EcsException::clusterNotFound);
    ChangeSearch search = search(cluster);
    if (Extent.of(json.isOn()).limit(spec(), "--limit", limit) > limit) {
      print(search.all(context.store(), context.rights()));
      return 0;
    }
    List<ChangeSearch.Found> found = search.newest(limit + 1, context.store(), context.rights());
    print(found.stream().limit(limit).toList().reversed().iterator());
    if (found.size() > limit) {
      err().println("There are older records. Raise --limit, or give --until.");
    }
    return 0;
  }

  private void print(Iterator<ChangeSearch.Found> records) {
    if (!records.hasNext() && !json.isOn()) {
      out().println("no record matches");
    }
    Table table = new Table("time", "caller", "kind", "operation", "resources", "detail");
    // The output fails when a reader such as `head` has had enough.
    while (records.hasNext() && !out().checkError()) {
      // Records of one millisecond arrive in any order.
      List<ChangeSearch.Found> part =
          ImmutableList.sortedCopyOf(
              Comparator.comparingLong(ChangeSearch.Found::order),
              ImmutableList.copyOf(Iterators.limit(records, RECORDS_A_PART)));
      if (json.isOn()) {
        part.forEach(json::print);
      } else {
        part.forEach(each -> addTo(table, each.record()));
        out().println(table.text());
      }
    }
  }

  private ChangeSearch search(String cluster) {
    long from = since == null ? 0 : Math.max(0, since.toEpochMilli());
    long to = until == null ? Long.MAX_VALUE : until.toEpochMilli();
    if (from >= to) {
      throw new IllegalArgumentException(
          "--until %s leaves no time after --since; swap them".formatted(until));
    }
    return new ChangeSearch(
        cluster,
        kinds.isEmpty() ? EnumSet.allOf(ChangeRecord.Kind.class) : EnumSet.copyOf(kinds),
        caller,
        resource.replaceFirst("^arn:.*/", ""),
        from,
        to,
        Long.MAX_VALUE);
  }

  private static void addTo(Table table, ChangeRecord record) {
    List<String> names = record.resources();
    table.row(
        Instant.ofEpochMilli(record.time().millis()).truncatedTo(ChronoUnit.SECONDS),
        cell(record.caller()),
        record.kind().word(),
        cell(record.operation()),
        names.isEmpty()
            ? "-"
            : cell(Extent.ofText().choose(String.join(", ", names), Phrases.some(names))),
        cell(record.detail()));
  }

  private static String cell(String text) {
    return Printable.line(Extent.ofText().choose(text, ID.matcher(text).replaceAll("$1")));
  }
}
