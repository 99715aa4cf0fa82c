package dev.ordinal.batch.plan;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The instances during one pass: what the {@link Planner} has placed, and which are reserved. */
final class Allocation {
  private final Room room;
  private final RandomGenerator chance;
  private final Map<Need, Integer> waiting;

  /** As in {@link Backlog}, by ID, with the tasks of this pass. */
  private final Map<String, Instance> openings;

  private final Set<String> changed = new TreeSet<>();
  private final Set<String> reserved = new TreeSet<>();

  /** Jobs with equal demands fail alike, until the instances change. */
  private Map<Shape.Demands, Shortage> shortages = new HashMap<>();

  private Planner planner;
  private boolean plannerKnowsQueue;
  private boolean hasReleased;
  private int tasks;

  /** Only {@code placeable} tasks fit. */
  private record Shortage(int placeable, Supplier<WaitReason.NoPlace> reason) {}

  Allocation(
      Room room,
      Map<String, Instance> openings,
      Map<Need, Integer> waiting,
      RandomGenerator chance) {
    this.room = room;
    this.openings = openings;
    this.waiting = waiting;
    this.chance = chance;
    this.planner = new Planner(room.instances(), chance);
  }

  /** The instances that are not reserved, with the tasks of this pass. */
  Fleet fleet() {
    return planner.fleet();
  }

  Collection<Instance> openings() {
    return openings.values();
  }

  Set<String> changed() {
    return changed;
  }

  Set<String> reserved() {
    return reserved;
  }

  int tasks() {
    return tasks;
  }

  /**
   * Places the next task, or all of a gang, or notes why not. The room held for the job counts as
   * free, and stays held if the job does not start.
   */
  boolean place(Applicant next) {
    Candidate job = next.job;
    boolean holds = next.places.isEmpty() && room.held().containsKey(job.name());
    Shortage known = holds ? null : shortages.get(job.shape().demands());
    if (known != null && known.placeable < job.together()) {
      return refuse(next, known);
    }
    tellQueue(job);
    Planner trial = trial(next);
    List<String> places = placeTogether(job, trial);
    if (places.size() < job.together()) {
      Shortage shortage = shortage(job, places.size(), trial.fleet());
      if (!holds) {
        shortages.put(job.shape().demands(), shortage);
      }
      return refuse(next, shortage);
    }
    planner = trial;
    next.places.addAll(places);
    tasks += places.size();
    places.forEach(this::noteChange);
    if (holds) {
      room.heldFor(job.name()).keySet().forEach(this::noteChange);
      hasReleased = true;
    }
    shortages = new HashMap<>();
    return true;
  }

  /** Whether a job has started with held room. What it left over may serve any job. */
  boolean hasReleased() {
    return hasReleased;
  }

  private void noteChange(String id) {
    changed.add(id);
    if (openings.containsKey(id)) {
      openings.put(id, fleet().instance(id).orElseThrow());
    }
  }

  /** Only one strategy uses the sizes that wait, and they may be many. */
  private void tellQueue(Candidate job) {
    if (!plannerKnowsQueue
        && job.shape().rules().strategies().contains(new Strategy.LeastFragmented())) {
      planner = new Planner(fleet().expecting(new LinkedHashMap<>(waiting)), chance);
      plannerKnowsQueue = true;
    }
  }

  private Planner trial(Applicant next) {
    Planner trial = planner.copy();
    if (next.places.isEmpty()) {
      room.giveBack(next.job.name(), trial);
    }
    return trial;
  }

  /** Places the tasks that start together, as far as they fit. */
  private List<String> placeTogether(Candidate job, Planner on) {
    Map<String, Integer> failures =
        room.failures().apply(job.shape().definition().taskDefinitionArn());
    Rules rules = job.rules();
    List<String> places = new ArrayList<>();
    while (places.size() < job.together()) {
      Optional<Instance> place =
          on.choose(job.need(), rules, on.choice(rules), List.of(), failures);
      if (place.isEmpty()) {
        break;
      }
      var _ = on.placeOn(place.get().id(), job.need(), rules);
      places.add(place.get().id());
    }
    return places;
  }

  private Shortage shortage(Candidate job, int placeable, Fleet full) {
    int kept = reserved.size();
    return new Shortage(
        placeable,
        Suppliers.memoize(() ->
            WaitReason.NoPlace.of(full.instances(), job.need(), job.rules()).withReserved(kept)));
  }

  private static boolean refuse(Applicant next, Shortage shortage) {
    int together = next.job.together();
    next.why =
        () ->
            together > 1
                ? shortage.reason.get().forGang(shortage.placeable, together)
                : shortage.reason.get();
    return false;
  }

  /** Reserves what the job could use if these jobs gave back their room, if that is enough. */
  boolean reserveRoomOf(Set<String> holders, Applicant next) {
    Planner trial = trial(next);
    holders.forEach(holder -> room.giveBack(holder, trial));
    List<String> places = placeTogether(next.job, trial);
    boolean isEnough = places.size() == next.job.together();
    if (isEnough) {
      exclude(places);
    }
    return isEnough;
  }

  /**
   * Reserves the instances of a way. A job that starts nothing holds what is free there already.
   */
  void reserve(Way way, Applicant next) {
    next.way = way;
    if (next.places.isEmpty()) {
      Fleet seen = trial(next).fleet();
      way.places()
          .forEach((id, count) -> {
            Amount free = Amount.of(seen.instance(id).orElseThrow().free());
            Amount part = Amount.NONE.plus(next.job.need(), count).within(free);
            if (!part.equals(Amount.NONE)) {
              next.held.put(id, part);
            }
          });
    }
    exclude(way.places().keySet());
  }

  private void exclude(Collection<String> instances) {
    Fleet others = fleet();
    for (String id : instances) {
      others = others.without(id);
      openings.remove(id);
    }
    reserved.addAll(instances);
    planner = new Planner(others, chance);

    shortages = new HashMap<>();
  }
}
