package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the task definitions that can be removed after {@code DeleteTaskDefinitions}.
 *
 * <p>Tasks, services, jobs and the records of other people's schedulers all expect to find their
 * definition. So a revision stays while any other record has its name in it, whatever its kind.
 */
final class DeletedDefinitions {
  /** The end of an ARN, or {@code FAMILY:REVISION} alone, in JSON. */
  private static final Pattern NAME = Pattern.compile("[/\"]([\\w-]{1,255}+:\\d{1,10}+)\"");

  private DeletedDefinitions() {}

  /**
   * The keys of the unused revisions whose deletion was requested before {@code moment}. The delay
   * protects a request that has read a revision while it was active, and has not committed yet.
   */
  static List<Key> unused(Catalog seen, Moment moment) {
    Map<String, Key> due = new HashMap<>();
    seen.definitions()
        .filter(each -> isDue(each, moment))
        .forEach(each -> due.put(each.name(), Keys.definition(each.family(), each.revision())));
    // A service's history can name a revision for ever. That must not cost a full scan each time.
    removeNamed(seen, Keys.SERVICES.under(), due);
    removeNamed(seen, KeyRange.prefix(Keys.ROOT.text()), due);
    due.keySet().removeIf(name -> isNamedInArchive(seen, name));
    return List.copyOf(due.values());
  }

  private static boolean isNamedInArchive(Catalog seen, String definition) {
    KeyRange uses = KeyRange.prefix(ArchiveKeys.definitionUse(definition, ""));
    return seen.documents()
        .archive()
        .flatMap(archive -> archive.scan(seen.view(), uses, 1).findAny())
        .isPresent();
  }

  /** Reads {@code range} only while some revision is still due. */
  private static void removeNamed(Catalog seen, KeyRange range, Map<String, Key> due) {
    if (!due.isEmpty()) {
      seen.view()
          .scan(range)
          .takeWhile(_ -> !due.isEmpty())
          .filter(row -> !Keys.DEFINITIONS.has(row.key()))
          .flatMap(DeletedDefinitions::names)
          .forEach(due::remove);
    }
  }

  private static boolean isDue(TaskDefinition definition, Moment moment) {
    Moment requested = definition.deleteRequestedAt();
    return requested != null && requested.millis() < moment.millis();
  }

  private static Stream<String> names(Row row) {
    return row.content() instanceof Value value
        ? NAME.matcher(value.text()).results().map(found -> found.group(1))
        : Stream.empty();
  }
}
