package dev.ordinal.manager.history;

import dev.ordinal.client.Key;
import dev.ordinal.manager.catalog.Keys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the resources whose keys a transaction writes. */
public final class ChangedResources {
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

  public static List<String> of(List<Key> keys) {
    return keys.stream().flatMap(key -> name(Keys.parts(key)).stream()).distinct().toList();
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
