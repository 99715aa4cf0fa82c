package dev.ordinal.manager.catalog;

import com.google.common.collect.Comparators;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.Usage;
import dev.ordinal.manager.usage.UsageLedger;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes the daily sums of use.
 *
 * <p>Invariant: a task is either in the task table or in the sums, because one transaction deletes
 * its row and adds it. So each attempt counts once, whoever crashes.
 */
@Internal
public final class UsageRows {
  private UsageRows() {}

  /** Returns the use of the last {@code days} days. It parses every task that is not archived. */
  public static UsageLedger read(Catalog seen, String cluster, Moment now, int days) {
    UsageLedger ledger = UsageLedger.asOf(now, days);
    for (Row row :
        stored(seen, new KeyRange(key(cluster, ledger.first().toString()), key(cluster, "~")))) {
      List<String> parts = Keys.parts(row.key()).reversed();
      seen.documents()
          .tryReadPart(row, Usage.class)
          .ifPresent(usage ->
              ledger.add(
                  new UsageLedger.Cell(
                      LocalDate.parse(parts.get(1)),
                      URLDecoder.decode(parts.get(0), StandardCharsets.UTF_8)),
                  usage));
    }
    seen.tasks(cluster).forEach(task -> count(seen, task.value(), ledger));
    return ledger;
  }

  /** The order ID of an idle mirror may be below the floor, so it tries the present first. */
  private static List<Row> stored(Catalog seen, KeyRange range) {
    OrdinalClient client = seen.documents().archive().orElseThrow().client();
    List<Row> present = client.snapshot().scan(range).toList();
    return present.stream().allMatch(row -> ArchiveReader.isIn(seen.view(), row))
        ? present
        : client.snapshot(Consistency.at(seen.view().order())).scan(range).toList();
  }

  /** A malformed task is logged, and does not count. */
  static void count(Catalog seen, Task task, UsageLedger ledger) {
    // This read stands outside, because a store that fails is no malformed row.
    Optional<TaskDefinition> definition = Charges.definition(seen, task);
    seen.documents()
        .unreadable()
        .tolerating(task::taskArn, () -> Optional.of(size(seen, task, definition)))
        .ifPresent(size -> ledger.add(task, size, isLost(task, definition)));
  }

  private static Resources size(Catalog seen, Task task, Optional<TaskDefinition> definition) {
    if (task.gpuIds().isEmpty()) {
      return Charges.size(seen, task);
    }
    return Resources.of(
        definition.map(found -> Needs.of(task, found)).orElseGet(() -> Charges.taken(seen, task)));
  }

  /** A service has served until its end, so it loses nothing. */
  private static boolean isLost(Task task, Optional<TaskDefinition> definition) {
    return task.progress().isStopped()
        && task.entitlement().runsToEnd()
        && AttemptEnd.of(task, _ -> definition).isInterruption();
  }

  /** Adds to the stored sums. A new row also deletes the days before those of the ledger. */
  static void add(Draft draft, String cluster, UsageLedger ledger) {
    Map<Key, Usage> more = new LinkedHashMap<>();
    ledger
        .sums()
        .forEach((cell, usage) ->
            more.put(
                key(
                    cluster,
                    cell.day() + "/" + URLEncoder.encode(cell.share(), StandardCharsets.UTF_8)),
                usage));
    Map<Key, Row> stored = draft.view().getAll(more.keySet());
    more.forEach((key, usage) -> {
      Usage before =
          Optional.ofNullable(stored.get(key))
              .flatMap(row -> draft.documents().tryReadPart(row, Usage.class))
              .orElse(Usage.NONE);
      draft.writes().put(key, Documents.write(before.plus(usage)));
    });
    if (stored.size() < more.size()) {
      // The day of the tasks counts, so that a manager with a wrong clock deletes no year.
      LocalDate first =
          Comparators.min(
              ledger.first(), ledger.sums().firstKey().day().minusDays(UsageLedger.DAYS_MAX));
      draft.writes().deleteRange(new KeyRange(key(cluster, ""), key(cluster, first.toString())));
    }
  }

  private static Key key(String cluster, String rest) {
    return ArchiveKeys.key("usage", cluster, rest);
  }
}
