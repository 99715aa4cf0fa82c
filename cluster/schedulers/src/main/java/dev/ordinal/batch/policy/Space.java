package dev.ordinal.batch.policy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Table;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Need;
import dev.ordinal.proto.scheduler.v1.Room;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scratch copy of the free capacity of all instances, for one plan. */
final class Space {
  private final List<Instance> instances;
  private final Function<Instance, Room> initial;
  private final Map<String, Room> changed = new HashMap<>();

  /** For each need, holds the number of leading instances that cannot take it. */
  private final Map<Need, Integer> passed = new HashMap<>();

  /** Holds the IDs of the jobs that need distinct instances, by their name and instance. */
  private final Table<String, String, String> siblings = HashBasedTable.create();

  Space(SchedulerState state, Function<Instance, Room> initial) {
    this.instances = List.copyOf(state.instances().values());
    this.initial = initial;
    state.jobs().stream()
        .filter(Job::getDistinctInstance)
        .forEach(job ->
            job.getPlacesList()
                .forEach(place -> siblings.put(job.getName(), place.getInstance(), job.getId())));
  }

  Room of(Instance instance) {
    return changed.getOrDefault(instance.getId(), initial.apply(instance));
  }

  void set(Instance instance, Room room) {
    Room old = of(instance);
    if (room.getCpu() > old.getCpu()
        || room.getMemory() > old.getMemory()
        || IntStream.range(0, room.getGpusCount())
            .anyMatch(at -> room.getGpus(at) > old.getGpus(at))) {
      passed.clear();
    }
    changed.put(instance.getId(), room);
  }

  boolean hasRoom(Job job, List<Instance> chosen) {
    return chosen.stream()
        .allMatch(
            each -> Rooms.capacity(each, of(each), job) >= Collections.frequency(chosen, each));
  }

  void take(Job job, List<Instance> chosen) {
    for (Instance each : chosen) {
      changed.put(each.getId(), Rooms.without(of(each), job.getNeed()));
      if (job.getDistinctInstance()) {
        siblings.put(job.getName(), each.getId(), job.getId());
      }
    }
  }

  /** Returns an instance for each task, or none. */
  List<Instance> firstFit(Job job) {
    return choose(job, slots(job));
  }

  /** Returns each instance once for each of the job's tasks that it has capacity for. */
  Stream<Instance> slots(Job job) {
    int first = passed.getOrDefault(job.getNeed(), 0);
    while (first < instances.size()
        && Rooms.capacity(instances.get(first), of(instances.get(first)), job) == 0) {
      first++;
    }
    passed.put(job.getNeed(), first);
    return instances.subList(first, instances.size()).stream()
        .flatMap(each -> Collections.nCopies(Rooms.capacity(each, of(each), job), each).stream());
  }

  /** Returns the first slots that keep the rules of a gang, one for each task, or none. */
  List<Instance> choose(Job job, Stream<Instance> slots) {
    ListMultimap<String, Instance> byValue = ArrayListMultimap.create();
    Set<String> used = new HashSet<>();
    for (Iterator<Instance> rest = slots.iterator(); rest.hasNext(); ) {
      Instance next = rest.next();
      String value =
          job.getSameAttribute().isEmpty()
              ? ""
              : next.getAttributesMap().get(job.getSameAttribute());
      if (value != null
          && (!job.getDistinctInstance() || (!hasSibling(job, next) && used.add(next.getId())))) {
        byValue.put(value, next);
        if (byValue.get(value).size() == job.getTasks()) {
          return byValue.get(value);
        }
      }
    }
    return List.of();
  }

  private boolean hasSibling(Job job, Instance instance) {
    String there = siblings.get(job.getName(), instance.getId());
    return there != null && !there.equals(job.getId());
  }
}
