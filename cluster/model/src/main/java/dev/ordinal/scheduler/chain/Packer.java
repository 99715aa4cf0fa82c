package dev.ordinal.scheduler.chain;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.common.Internal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The working memory of {@link Strategy.LeastFragmented}. One thread uses it at a time. It follows
 * any sequence of fleets, and examines only the instances in which they differ.
 *
 * <p>Instances with equal {@link Vacancy} share a slot. The cost of a task's size in a slot is
 * computed once and kept in a table. So a decision reads one array, and scores only the vacancies
 * that are new since the last task of its size.
 */
@Internal
public final class Packer {
  private static final int SIZES_MAX = 512;

  /** The table takes at most 8 MiB. */
  private static final int COSTS_MAX = 1 << 21;

  /** Learning empties the table, so it waits until one task in this many has changed. */
  private static final int RELEARN_SHARE = 2;

  /** A task gives up this much worth, in thousandths of a GPU, to avoid a contested instance. */
  private static final int DETOUR_MILLI_MAX = Gpu.WHOLE;

  private static final float UNKNOWN = Float.NaN;
  private static final float NO_FIT = Float.POSITIVE_INFINITY;

  private static final Comparator<Slot> FULLEST_FIRST =
      Comparator.<Slot>comparingLong(slot -> slot.gpuMilli)
          .thenComparingLong(slot -> slot.vacancy.cpu())
          .thenComparingLong(slot -> slot.vacancy.memory());

  private final List<Slot> slots = new ArrayList<>();
  private final Deque<Slot> emptySlots = new ArrayDeque<>();
  private final Map<Vacancy, Slot> byVacancy = new HashMap<>();

  /** The costs by slot, for each size. The size that was used last is last. */
  private final SequencedMap<Dimensions, float[]> costs = new LinkedHashMap<>();

  private final Multiset<GpuTask> running = LinkedHashMultiset.create();
  private Fleet fleet = Fleet.of(List.of());
  private Fragmentation fragmentation = new Fragmentation(running, Collections.emptyMap());
  private long waiting;
  private long learnedWaiting;
  private long changesUntilLearning;

  /** The instances that have one vacancy. */
  private static final class Slot {
    final int index;
    final Vacancy vacancy;
    final Dimensions room;
    final long gpuMilli;
    IndexedSet<Instance> instances = Fleet.NO_INSTANCES;
    double worth = UNKNOWN;

    Slot(int index, Vacancy vacancy, Free free) {
      this.index = index;
      this.vacancy = vacancy;
      this.room = Dimensions.of(free);
      this.gpuMilli = vacancy.gpuMilliFor(0);
    }
  }

  /** The candidate on which the task destroys least worth; among equals, the fullest. */
  Optional<Instance> choose(Candidates among) {
    follow(among.fleet());
    Dimensions task = Dimensions.of(among.need());
    float[] known = costsOf(task);
    Slot best = cheapest(among, known, Float.MAX_VALUE);
    if (best == null) {
      return Optional.empty();
    }
    Optional<Instance> chosen = anyOf(best, task, among);
    if (chosen.filter(among.contested()).isEmpty()) {
      return chosen;
    }
    Candidates calm = among.uncontested();
    Slot other = cheapest(calm, known, known[best.index] + DETOUR_MILLI_MAX);
    return other == null ? chosen : anyOf(other, task, calm);
  }

  private @Nullable Slot cheapest(Candidates among, float[] known, float costMax) {
    Dimensions task = Dimensions.of(among.need());
    Slot best = null;
    float least = costMax;
    for (int index = 0; index < slots.size(); index++) {
      if (Float.isNaN(known[index])) {
        known[index] = cost(slots.get(index), task);
      }
      if (known[index] > least) {
        continue;
      }
      Slot slot = slots.get(index);
      if ((best == null || known[index] < least || FULLEST_FIRST.compare(slot, best) < 0)
          && among.need().gpu().allows(slot.vacancy.model())
          && slot.instances.first(task, among.allowed()) != null) {
        best = slot;
        least = known[index];
      }
    }
    return best;
  }

  /** Rivals want the same vacancy, but need not take the same instance. */
  private static Optional<Instance> anyOf(Slot slot, Dimensions task, Candidates among) {
    return among
        .draw(slot.instances::get, slot.instances.size(), Candidates.DRAWS_MAX)
        .or(() -> Optional.ofNullable(slot.instances.first(task, among.allowed())));
  }

  /** In whole thousandths, so that rounding errors do not decide between equal instances. */
  private float cost(Slot slot, Dimensions task) {
    if (slot.instances.isEmpty() || !slot.room.holds(task)) {
      return NO_FIT;
    }
    if (Double.isNaN(slot.worth)) {
      slot.worth = fragmentation.worth(slot.vacancy);
    }
    return (float) Math.rint(slot.worth - fragmentation.worth(slot.vacancy.after(task)));
  }

  private float[] costsOf(Dimensions task) {
    float[] known = costs.getOrDefault(task, new float[0]);
    int length = slots.size() + slots.size() / 4 + 1;
    if (known.length < slots.size()) {
      int before = known.length;
      known = Arrays.copyOf(known, length);
      Arrays.fill(known, before, length, UNKNOWN);
    }
    costs.putLast(task, known);
    while (costs.size() > Math.min(SIZES_MAX, COSTS_MAX / length)) {
      costs.pollFirstEntry();
    }
    return known;
  }

  @SuppressWarnings("ReferenceEquality") // A queue is counted once, not for each of its tasks.
  private void follow(Fleet now) {
    List<Instance> removed = new ArrayList<>();
    List<Instance> added = new ArrayList<>();
    fleet.compare(now, removed::add, added::add);
    List<Slot> left = removed.stream().map(this::remove).distinct().toList();
    added.forEach(this::add);
    for (Slot slot : left) {
      if (slot.instances.isEmpty()) {
        byVacancy.remove(slot.vacancy);
        emptySlots.push(slot);
      }
    }
    if (now.waiting() != fleet.waiting()) {
      waiting = now.waiting().values().stream().mapToLong(Integer::longValue).sum();
    }
    fleet = now;
    changesUntilLearning -= Math.max(removed.size(), added.size());
    if (changesUntilLearning < Math.max(0, waiting - learnedWaiting)) {
      learn();
    }
  }

  private Slot remove(Instance instance) {
    instance.gpuTasks().forEach(running::remove);
    Slot slot = Objects.requireNonNull(byVacancy.get(Vacancy.of(instance)));
    slot.instances = slot.instances.without(instance);
    return slot;
  }

  private void add(Instance instance) {
    running.addAll(instance.gpuTasks());
    Slot slot = byVacancy.computeIfAbsent(Vacancy.of(instance), it -> newSlot(it, instance.free()));
    slot.instances = slot.instances.with(instance);
  }

  private Slot newSlot(Vacancy vacancy, Free free) {
    if (emptySlots.isEmpty()) {
      slots.add(new Slot(slots.size(), vacancy, free));
      return slots.getLast();
    }
    Slot slot = new Slot(emptySlots.pop().index, vacancy, free);
    slots.set(slot.index, slot);
    for (float[] known : costs.values()) {
      if (slot.index < known.length) {
        known[slot.index] = UNKNOWN;
      }
    }
    return slot;
  }

  private void learn() {
    Multiset<GpuTask> tasks = LinkedHashMultiset.create(running);
    fleet
        .waiting()
        .forEach((need, count) -> {
          GpuTask size = GpuTask.of(need);
          if (size != null) {
            tasks.add(size, count);
          }
        });
    Map<String, Long> supply = new TreeMap<>();
    for (Slot slot : slots) {
      supply.merge(slot.vacancy.model(), slot.gpuMilli * slot.instances.size(), Long::sum);
      slot.worth = UNKNOWN;
    }
    fragmentation = new Fragmentation(tasks, supply);
    costs.clear();
    learnedWaiting = waiting;
    changesUntilLearning = Math.max(running.size(), byVacancy.size()) / RELEARN_SHARE;
  }
}
