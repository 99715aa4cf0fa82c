package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import dev.ordinal.client.Row;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The clusters at an earlier order ID, from a {@link CatalogHistory}. It has the instances in
 * memory. Other reads may ask the store and throw {@code OrdinalException}; those of all tasks or
 * of a group scan the store.
 */
public final class RewoundCatalog<T> extends Catalog {
  private final IndexedCatalog present;
  private final UndoLog<T> log;
  private final Map<String, List<InstanceVersion>> instances = new ConcurrentHashMap<>();

  RewoundCatalog(RewoundView view, IndexedCatalog present, UndoLog<T> log) {
    super(view, present.documents());
    this.present = present;
    this.log = log;
  }

  /**
   * The tasks of this moment that have since changed or been deleted, unsorted. Its other tasks are
   * the present ones whose version is at most {@link #order}.
   */
  public List<T> replacedTasks(String cluster) {
    return log.tasks().at(cluster, order(), present.order());
  }

  @Override
  public Optional<InstanceState> instanceState(String cluster, String instance) {
    Keys.InstanceName name = new Keys.InstanceName(cluster, instance);
    return log.instances()
        .at(order(), name)
        .orElseGet(() -> InstanceVersion.find(present, name))
        .map(InstanceVersion::state);
  }

  @Override
  public Optional<ContainerInstance> instance(String cluster, String instance) {
    return instanceState(cluster, instance)
        .map(InstanceState::instance)
        .or(() -> super.instance(cluster, instance));
  }

  @Override
  public Stream<InstanceState> instanceStatesFrom(String cluster, String first) {
    return instances(cluster)
        .map(InstanceVersion::state)
        .dropWhile(state -> state.id().compareTo(first) < 0);
  }

  @Override
  public List<Instance> forPlacement(String cluster) {
    return instances(cluster)
        .filter(each -> each.state().instance().isRegistered())
        .map(InstanceVersion::planned)
        .toList();
  }

  private Stream<InstanceVersion> instances(String cluster) {
    return instances.computeIfAbsent(cluster, this::rewind).stream();
  }

  /** Merges the changed instances into the present ones; both are sorted by ID. */
  private List<InstanceVersion> rewind(String cluster) {
    PeekingIterator<Map.Entry<String, ClusterIndex.Entry>> now =
        Iterators.peekingIterator(present.index(cluster).instances().entrySet().iterator());
    Keys.InstanceName start = new Keys.InstanceName(cluster, "");
    Keys.InstanceName end = new Keys.InstanceName(cluster + Character.MIN_VALUE, "");
    List<InstanceVersion> then = new ArrayList<>();
    for (var changed : log.instances().at(order(), start, end)) {
      String id = changed.getKey().instance();
      while (now.hasNext() && now.peek().getKey().compareTo(id) < 0) {
        then.add(InstanceVersion.of(now.next().getValue()));
      }
      if (now.hasNext() && now.peek().getKey().equals(id)) {
        now.next();
      }
      changed.getValue().ifPresent(then::add);
    }
    now.forEachRemaining(each -> then.add(InstanceVersion.of(each.getValue())));
    return then;
  }

  @Override
  public Stream<Task> tasks(String cluster, Stream<String> ids) {
    return readTogether(cluster, ids).map(Versioned::value);
  }

  @Override
  public List<Versioned<Task>> tasksOn(String cluster, String instance) {
    Stream<Row> placed = view().scan(Keys.PLACED.under(cluster, instance));
    return readTogether(cluster, placed.map(row -> Keys.last(row.key()))).toList();
  }

  private Stream<Versioned<Task>> readTogether(String cluster, Stream<String> ids) {
    return view().getAll(ids.map(id -> Keys.TASKS.key(cluster, id)).toList()).values().stream()
        .map(row -> versioned(row, Task.class));
  }
}
