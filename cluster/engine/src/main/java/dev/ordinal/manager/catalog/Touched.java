package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The names of what a transaction or a {@link CatalogMove} changed. Deleted things are included.
 *
 * @param order its order ID
 * @param everything the local copy was loaded anew, or a move began in another history, so anything
 *     may have changed; the sets are empty
 * @param groups those of the tasks that changed, or whose protection did
 * @param instances those whose record or connection changed
 * @param freed instances that may take a task that they could not take before: resources were given
 *     back, or a task was told to stop
 * @param services those whose records or targets changed
 * @param assignments the tasks that came to an instance, were told to stop, or left it
 * @param others the keys of all other records, except the figures of schedulers
 */
public record Touched(
    long order,
    boolean everything,
    Set<Name> tasks,
    Set<Name> groups,
    Set<Name> instances,
    Set<Name> freed,
    Set<Name> services,
    List<Assignment> assignments,
    List<Key> others) {
  public Touched {
    tasks = Collections.unmodifiableSet(tasks);
    groups = Collections.unmodifiableSet(groups);
    instances = Collections.unmodifiableSet(instances);
    freed = Collections.unmodifiableSet(freed);
    services = Collections.unmodifiableSet(services);
    assignments = Collections.unmodifiableList(assignments);
    others = Collections.unmodifiableList(others);
  }

  /** The name or ID of something in a cluster. */
  public record Name(String cluster, String name) {}

  /** A task on an instance, by their IDs. */
  public record Assignment(String cluster, String instance, String task) {}

  static Touched all(long order) {
    return new Touched(
        order, true, Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), List.of(), List.of());
  }

  /** The names of the changed records on a shelf and in its folders. */
  public List<String> on(Shelf<?> shelf) {
    if (others.isEmpty()) {
      return List.of();
    }
    KeyRange range = shelf.range();
    return others.stream().filter(range::contains).map(Keys::last).toList();
  }
}
