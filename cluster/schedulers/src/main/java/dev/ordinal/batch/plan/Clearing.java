package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Slice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the instances that a job would get if other jobs gave up theirs. The result depends only on
 * the state, so every pass finds the same instances.
 */
final class Clearing {
  /** The order of preemption: lowest priority first, then the youngest job. */
  private static final Comparator<Resident> WEAKEST =
      Comparator.comparingInt((Resident each) -> each.job().wish().priority())
          .thenComparingLong(each -> -each.job().submittedAt().millis())
          .thenComparing(each -> each.job().name())
          .thenComparingInt(Resident::number);

  private final Candidate job;
  private final Backlog backlog;
  private final Room room;

  /** Whatever the job's strategy is, packing clears the fewest instances. */
  private final Rules rules;

  /** A larger job gets its room in several steps. */
  private final int wanted;

  /** How many tasks of the job this pass has placed. */
  private final int placed;

  Clearing(Applicant next, Backlog backlog, Room room) {
    this.job = next.job;
    this.placed = next.places.size();
    this.backlog = backlog;
    this.room = room;
    Rules own = job.rules();
    this.rules =
        new Rules(
            own.group(),
            own.queries(),
            own.distinctInstance(),
            List.of(new Strategy.Binpack(Strategy.Amount.MEMORY)));
    this.wanted = Math.min(job.waiting(), Slice.TASKS_MAX);
  }

  /** Whether the job could not start even if no other ran. */
  boolean isHopeless() {
    return places(backlog.vacant(room), List.of()).size() < job.together();
  }

  /** The instances to wait for until other jobs have ended; empty if waiting would not help. */
  Optional<Way> byWaiting() {
    List<String> places = places(withOwnTasks(backlog.vacant(room)), List.of());
    return helps(places) ? Optional.of(Way.to(places, new TreeMap<>())) : Optional.empty();
  }

  /**
   * The instances to clear by stopping tasks of less important jobs, where there will be no room
   * otherwise; empty if that would not help.
   */
  Optional<Way> byStopping() {
    Fleet soon = backlog.vacantBelow(room, Integer.MIN_VALUE);
    List<String> places = places(soon, List.of());
    if (places.size() < wanted) {
      places = places(backlog.vacantBelow(room, job.priority()), places);
    }
    return helps(places) ? Optional.of(Way.to(places, stops(soon, places))) : Optional.empty();
  }

  /**
   * A job does not wait for its own room. A large job does, because its tasks are too many to look
   * at; it is not starving then.
   */
  private Fleet withOwnTasks(Fleet vacant) {
    if (job.state().present() > Slice.TASKS_MAX) {
      return vacant;
    }
    Fleet after = vacant;
    for (Instance host : room.instances().hosting(rules.group())) {
      Instance instance = vacant.instance(host.id()).orElseThrow();
      for (Resident task : room.residents().apply(host.id())) {
        if (task.job().name().equals(job.name())) {
          instance = instance.with(task.need(), rules.group(), task.gpus());
        }
      }
      after = after.with(instance);
    }
    return after;
  }

  /** A gang needs room for all its tasks. Any other job is helped by room for one more. */
  private boolean helps(List<String> places) {
    return places.size() >= placed + job.together();
  }

  /** Chooses an instance for each wanted task, as far as possible, beginning with {@code first}. */
  private List<String> places(Fleet cleared, List<String> first) {
    Planner planner = new Planner(cleared, new Random(0));
    List<String> places = new ArrayList<>(first);
    first.forEach(instance -> planner.placeOn(instance, job.need(), rules));
    while (places.size() < wanted) {
      Optional<Instance> next = planner.tryPlace(job.need(), rules, planner.choice(rules));
      if (next.isEmpty()) {
        break;
      }
      places.add(next.get().id());
    }
    return places;
  }

  /** The tasks that must stop to make room on these instances. */
  private SortedMap<String, SortedSet<Integer>> stops(Fleet soon, List<String> places) {
    SortedMap<String, SortedSet<Integer>> stops = new TreeMap<>();
    for (String place : new TreeSet<>(places)) {
      for (Resident task :
          victims(soon.instance(place).orElseThrow(), Collections.frequency(places, place))) {
        stops.computeIfAbsent(task.job().name(), _ -> new TreeSet<>()).add(task.number());
      }
    }
    return stops;
  }

  /** Begins with all that may be stopped, and spares each that it can, the strongest first. */
  private List<Resident> victims(Instance instance, int tasks) {
    List<Resident> weaker =
        room.residents().apply(instance.id()).stream()
            .filter(task -> !task.isStopping() && task.job().wish().priority() < job.priority())
            .sorted(WEAKEST.reversed())
            .toList();
    Instance cleared = instance;
    for (Resident task : weaker) {
      cleared = task.leave(cleared);
    }
    List<Resident> victims = new ArrayList<>();
    for (Resident task : weaker) {
      Instance spared = cleared.with(task.need(), task.job().group(), task.gpus());
      if (takes(spared, tasks)) {
        cleared = spared;
      } else {
        victims.add(task);
      }
    }
    return victims;
  }

  private boolean takes(Instance instance, int tasks) {
    Instance after = instance;
    for (int task = 0; task < tasks; task++) {
      if (!job.shape().fits(after)) {
        return false;
      }
      after = after.with(job.need(), rules.group());
    }
    return true;
  }
}
