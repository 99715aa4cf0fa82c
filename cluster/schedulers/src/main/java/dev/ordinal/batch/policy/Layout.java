package dev.ordinal.batch.policy;

import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Room;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the usable capacity to one job after the other. */
final class Layout {
  private final @Nullable ToDoubleBiFunction<Job, Instance> preference;
  private final Map<String, Job> holders;
  private final Map<String, Host> hosts = new HashMap<>();
  private final SequencedMap<Job, List<Host>> undecided = new LinkedHashMap<>();

  /** Holds what the earlier jobs leave. */
  private final Space available;

  /** Holds what the later running jobs leave of that. */
  private final Space unused;

  /** The jobs that stay keep their GPUs, and the new tasks are packed around them. */
  private static final class Host {
    final Instance instance;
    final List<Job> added = new ArrayList<>();
    final List<Job> undecided = new ArrayList<>();
    Room besideStaying;

    Host(Instance instance) {
      this.instance = instance;
      this.besideStaying = instance.getUsable();
    }

    /** Returns the first new job that does not fit into a room. */
    Optional<Job> firstLacking(Room room) {
      Room left = room;
      for (Job job : added) {
        if (!Rooms.holds(left, job.getNeed())) {
          return Optional.of(job);
        }
        left = Rooms.without(left, job.getNeed());
      }
      return Optional.empty();
    }

    /** Returns what is left if these undecided jobs stay too, as far as they can. */
    Room left(List<Job> staying) {
      Room room = besideStaying;
      for (Job job : staying) {
        Room smaller = Rooms.without(room, job, instance);
        room = firstLacking(smaller).isEmpty() ? smaller : room;
      }
      for (Job job : added) {
        room = Rooms.without(room, job.getNeed());
      }
      return room;
    }
  }

  Layout(
      SchedulerState state,
      Collection<Job> order,
      @Nullable ToDoubleBiFunction<Job, Instance> preference) {
    this.preference = preference;
    this.holders = Claims.holders(order);
    this.available = new Space(state, Instance::getUsable);
    this.unused = new Space(state, Instance::getUsable);
    order.stream()
        .filter(SchedulerState::isPlaced)
        .forEach(job -> undecided.put(job, state.instancesOf(job).map(this::host).toList()));
    undecided.forEach((job, own) -> own.forEach(host -> host.undecided.add(job)));
    hosts.values().forEach(this::updateUnused);
  }

  /** Returns the earlier job that takes the capacity of a running one. */
  Optional<Job> successor(Job job) {
    return hostsOf(job).stream()
        .flatMap(host ->
            host.firstLacking(Rooms.without(host.besideStaying, job, host.instance)).stream())
        .findFirst();
  }

  /** Returns whether a running job fits on instances that it prefers to its worst one. */
  boolean hasBetterRoom(Job job) {
    if (preference == null || job.getConstrained() || job.getPlacesCount() < job.getTasks()) {
      return false;
    }
    double present =
        hostsOf(job).stream()
            .mapToDouble(host -> score(job, host.instance))
            .min()
            .orElse(Double.POSITIVE_INFINITY);
    return !choose(job, available.slots(job).filter(each -> score(job, each) > present)).isEmpty();
  }

  /** Lets a running job stay. It must have no successor. */
  void keep(Job job) {
    for (Host host : hostsOf(job)) {
      host.besideStaying = Rooms.without(host.besideStaying, job, host.instance);
      host.undecided.remove(job);
      available.set(host.instance, host.left(List.of()));
    }
    undecided.remove(job);
  }

  /** Frees the capacity of a running job. */
  void remove(Job job) {
    for (Host host : hostsOf(job)) {
      host.undecided.remove(job);
      updateUnused(host);
    }
    undecided.remove(job);
  }

  /** Finds and takes new capacity for a job. It returns an instance for each task, or none. */
  List<Instance> place(Job job) {
    // The state does not show where a constrained job can run, so a suspension could be in vain.
    if (job.getConstrained() && unused.firstFit(job).isEmpty()) {
      return List.of();
    }
    Stream<Instance> all = available.slots(job);
    List<Instance> anywhere =
        choose(
            job,
            preference == null
                ? all
                : all.sorted(Comparator.comparingDouble(each -> -score(job, each))));
    if (anywhere.isEmpty()) {
      return anywhere;
    }
    double least = score(job, anywhere.getLast());
    List<Instance> gentle = choose(job, gentleSlots(job).filter(each -> score(job, each) >= least));
    // Shares of GPUs can pack differently in the two spaces.
    List<Instance> chosen = !gentle.isEmpty() && available.hasRoom(job, gentle) ? gentle : anywhere;
    available.take(job, chosen);
    chosen.forEach(each -> host(each).added.add(job));
    chosen.stream().map(this::host).distinct().forEach(this::updateUnused);
    return chosen;
  }

  /** Avoids the instances that another job has reserved. Only the cluster knows who may pass it. */
  private List<Instance> choose(Job job, Stream<Instance> slots) {
    return available.choose(
        job, slots.filter(each -> holders.getOrDefault(each.getId(), job).equals(job)));
  }

  /** Returns the unused slots, and then those that each further victim frees, the last first. */
  private Stream<Instance> gentleSlots(Job job) {
    Map<String, Integer> offered = new HashMap<>();
    return Stream.concat(
        unused.slots(job),
        undecided.sequencedKeySet().reversed().stream()
            .flatMap(victim -> freedBy(victim, job, offered).stream()));
  }

  private List<Instance> freedBy(Job victim, Job job, Map<String, Integer> offered) {
    List<Instance> slots = new ArrayList<>();
    for (Host host : hostsOf(victim)) {
      Instance instance = host.instance;
      if (Rooms.holds(available.of(instance), job.getNeed())) {
        Room room = host.left(host.undecided.subList(0, host.undecided.indexOf(victim)));
        int before =
            offered.getOrDefault(
                instance.getId(), Rooms.capacity(instance, unused.of(instance), job));
        int after = Math.max(before, Rooms.capacity(instance, room, job));
        offered.put(instance.getId(), after);
        slots.addAll(Collections.nCopies(after - before, instance));
      }
    }
    return slots;
  }

  private double score(Job job, Instance instance) {
    return preference == null ? 0 : preference.applyAsDouble(job, instance);
  }

  private void updateUnused(Host host) {
    unused.set(host.instance, host.left(host.undecided));
  }

  private List<Host> hostsOf(Job running) {
    return Objects.requireNonNull(undecided.get(running));
  }

  private Host host(Instance instance) {
    return hosts.computeIfAbsent(instance.getId(), _ -> new Host(instance));
  }
}
