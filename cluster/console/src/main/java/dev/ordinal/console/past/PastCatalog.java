package dev.ordinal.console.past;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import dev.ordinal.client.ReadView;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clusters at an earlier order ID, from a {@link HistoryIndex}. It has the instances in memory.
 * Other reads may ask the store and throw {@code OrdinalException}; those of all tasks or of a
 * group scan the store.
 */
public final class PastCatalog<T> extends CatalogRows {
  private final Catalog base;
  private final VersionChains<Keys.InstanceName, Optional<InstanceVersion>> undone;
  private final Function<String, List<T>> replacedTasks;
  private final Map<String, List<InstanceVersion>> instances = new ConcurrentHashMap<>();

  /**
   * @param base an indexed catalog with the instances of this moment, except for those in {@code
   *     undone}
   */
  PastCatalog(
      ReadView view,
      Catalog base,
      VersionChains<Keys.InstanceName, Optional<InstanceVersion>> undone,
      Function<String, List<T>> replacedTasks) {
    super(view, base);
    this.base = base;
    this.undone = undone;
    this.replacedTasks = replacedTasks;
  }

  /**
   * The tasks of this moment that have since changed or been deleted, unsorted. Its other tasks are
   * the present ones whose version is at most {@link #order}.
   */
  public List<T> replacedTasks(String cluster) {
    return replacedTasks.apply(cluster);
  }

  @Override
  public Optional<InstanceState> instanceState(String cluster, String instance) {
    Keys.InstanceName name = new Keys.InstanceName(cluster, instance);
    return undone
        .at(order(), name)
        .orElseGet(() -> InstanceVersion.find(base, name))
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

  /** Merges the changed instances into those of the base; both are sorted by ID. */
  private List<InstanceVersion> rewind(String cluster) {
    PeekingIterator<InstanceVersion> now =
        Iterators.peekingIterator(InstanceVersion.all(base, cluster));
    Keys.InstanceName start = new Keys.InstanceName(cluster, "");
    Keys.InstanceName end = new Keys.InstanceName(cluster + Character.MIN_VALUE, "");
    List<InstanceVersion> then = new ArrayList<>();
    for (var changed : undone.at(order(), start, end)) {
      String id = changed.getKey().instance();
      while (now.hasNext() && now.peek().state().id().compareTo(id) < 0) {
        then.add(now.next());
      }
      if (now.hasNext() && now.peek().state().id().equals(id)) {
        now.next();
      }
      changed.getValue().ifPresent(then::add);
    }
    now.forEachRemaining(then::add);
    return then;
  }
}
