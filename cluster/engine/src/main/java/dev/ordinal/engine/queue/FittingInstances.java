package dev.ordinal.engine.queue;

import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.pcollections.TreePSet;

/**
 * Tracks the instances on which the shapes of rivals fit. It looks only at the instances that have
 * changed since the last question about a shape. Thread-safe.
 */
final class FittingInstances {
  private static final int SHAPES_MAX = 4_096;

  private final Map<Shape, Known> known = new ConcurrentHashMap<>();

  /** The reference is soft, because the shape may never be asked for again. */
  private record Known(SoftReference<Fleet> fleet, TreePSet<String> ids) {}

  Set<String> of(Shape shape, Fleet fleet) {
    Known last = known.get(shape);
    Fleet before = last == null ? null : last.fleet.get();
    List<Instance> added = fleet.instances();
    TreePSet<String> ids = TreePSet.empty();
    if (last != null && before != null) {
      List<String> removed = new ArrayList<>();
      added = new ArrayList<>();
      before.compare(fleet, each -> removed.add(each.id()), added::add);
      ids = last.ids.minusAll(removed);
    }

    ids = ids.plusAll(added.stream().filter(shape::fits).map(Instance::id).toList());
    if (known.size() >= SHAPES_MAX) {
      known.clear();
    }
    known.put(shape, new Known(new SoftReference<>(fleet), ids));
    return ids;
  }
}
