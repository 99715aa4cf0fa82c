package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the resources that the operations of a transaction write. */
final class ChangedResources {
  /** The kinds of rows that users know by the last part of their key. */
  private static final Map<String, String> KINDS =
      Map.ofEntries(
          Map.entry("clusters", "cluster"),
          Map.entry("instances", "container-instance"),
          Map.entry("tasks", "task"),
          Map.entry("provisioning", "task"),
          Map.entry("protected", "task"),
          Map.entry("services", "service"),
          Map.entry("service-details", "service"),
          Map.entry("jobs", "job"),
          Map.entry("schedules", "schedule"),
          Map.entry("webhooks", "webhook"),
          Map.entry("capacity-providers", "capacity-provider"));

  private ChangedResources() {}

  static List<String> of(List<Group> groups) {
    return groups.stream()
        .flatMap(group -> group.alternatives().getFirst().operations().stream())
        .map(Operation::key)
        .filter(key -> key.startsWith(Keys.ROOT))
        .map(key -> key.startsWith(ArchiveKeys.ROOT) ? ArchiveKeys.live(key) : key)
        .flatMap(key -> name(Keys.parts(key)).stream())
        .distinct()
        .toList();
  }

  private static Optional<String> name(List<String> parts) {
    return switch (parts.get(1)) {
      case "tags" -> Optional.of(parts.get(2) + "/" + parts.getLast());
      case "definitions" ->
          Optional.of("task-definition/" + parts.get(2) + ":" + Integer.parseInt(parts.getLast()));
      case "job-slices" -> Optional.of("job/" + parts.getLast().split("\\.", 2)[0]);
      case String other ->
          Optional.ofNullable(KINDS.get(other)).map(kind -> kind + "/" + parts.getLast());
    };
  }
}
