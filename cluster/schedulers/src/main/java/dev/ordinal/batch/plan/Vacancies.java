package dev.ordinal.batch.plan;

import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Ranking;
import dev.ordinal.scheduler.chain.RankingCache;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The instances as they would be without certain tasks of jobs, and without held room. Each such
 * view is built when it is first needed. Afterwards only changed instances are examined.
 */
final class Vacancies {
  /** There is one for each priority that preempts. The one unused for longest is dropped. */
  private static final int VIEWS_MAX = 16;

  private final View all = new View(Long.MAX_VALUE);
  private final SequencedMap<Long, View> partial = new LinkedHashMap<>();

  /**
   * Without the tasks of any job.
   *
   * @param listener gets the instances that differ from the last answer
   */
  Fleet ofAll(Room room, Consumer<List<Instance>> listener) {
    return all.update(room, listener);
  }

  /** Without the tasks that are stopping, or have at most this priority. */
  Fleet through(Room room, long priority) {
    View view = partial.computeIfAbsent(priority, View::new);
    partial.putLast(priority, view);
    if (partial.size() > VIEWS_MAX) {
      partial.pollFirstEntry();
    }
    return view.update(room, _ -> {});
  }

  /** A view differs from the real instances almost everywhere, so it keeps its own rankings. */
  private static final class Rankings implements RankingCache {
    private static final int RANKINGS_MAX = 8;

    private final SequencedMap<Ranking.Criteria, Ranking> recent = new LinkedHashMap<>();

    @Override
    public @Nullable Ranking get(Ranking.Criteria criteria) {
      return recent.get(criteria);
    }

    @Override
    public void put(Ranking.Criteria criteria, Ranking ranking) {
      recent.putLast(criteria, ranking);
      if (recent.size() > RANKINGS_MAX) {
        recent.pollFirstEntry();
      }
    }
  }

  private static final class View {
    private final long priorityThrough;
    private Fleet source = Fleet.of(List.of());
    private Fleet vacated = source.caching(new Rankings());
    private Set<String> withHeldRoom = new TreeSet<>();

    View(long priorityThrough) {
      this.priorityThrough = priorityThrough;
    }

    Fleet update(Room room, Consumer<List<Instance>> listener) {
      Set<String> stale = withHeldRoom;
      withHeldRoom = new TreeSet<>();
      room.held().values().forEach(rooms -> withHeldRoom.addAll(rooms.keySet()));
      stale.addAll(withHeldRoom);
      source.compare(room.instances(), old -> stale.add(old.id()), now -> stale.add(now.id()));
      source = room.instances();
      List<Instance> changed = new ArrayList<>();
      for (String id : stale) {
        Optional<Instance> now = source.instance(id).map(instance -> vacate(instance, room));
        if (!now.equals(vacated.instance(id))) {
          vacated = now.isPresent() ? vacated.with(now.get()) : vacated.without(id);
          now.ifPresent(changed::add);
        }
      }
      if (!changed.isEmpty()) {
        listener.accept(changed);
      }
      return vacated;
    }

    private Instance vacate(Instance instance, Room room) {
      Instance after = instance;
      for (SortedMap<String, Amount> rooms : room.held().values()) {
        Amount held = rooms.getOrDefault(instance.id(), Amount.NONE);
        after = after.withRoom(held.cpu(), held.memory());
      }
      for (Resident task : room.residents().apply(instance.id())) {
        if (task.isStopping() || task.job().wish().priority() <= priorityThrough) {
          after = task.leave(after);
        }
      }
      return after;
    }
  }
}
