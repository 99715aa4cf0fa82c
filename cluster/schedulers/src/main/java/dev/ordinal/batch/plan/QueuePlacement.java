package dev.ordinal.batch.plan;

import com.google.common.base.Suppliers;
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

/**
 * Places the tasks of one pass with the {@link Planner}. The engine keeps these places, unless a
 * rival has filled one.
 */
final class QueuePlacement {
  private final ClusterView view;
  private final RandomGenerator chance;
  private final Map<Need, Integer> waiting;

  /** Holds the openings of the {@link Backlog} by ID, with the tasks of this pass. */
  private final Map<String, Instance> openings;

  private final Set<String> changed = new TreeSet<>();

  /** Holds the result of {@link ClusterView#readyFor} for each job. */
  private final Map<String, List<String>> ready = new HashMap<>();

  /** Jobs with equal demands fail alike, until the instances change. */
  private Map<Shape.Demands, Shortage> shortages = new HashMap<>();

  private Planner planner;
  private boolean plannerKnowsQueue;

  private int tasks;

  /** Only {@code placeable} tasks fit. */
  private record Shortage(int placeable, Supplier<WaitReason.NoPlace> reason) {}

  QueuePlacement(
      ClusterView view,
      Map<String, Instance> openings,
      Map<Need, Integer> waiting,
      RandomGenerator chance) {
    this.view = view;
    this.openings = openings;
    this.waiting = waiting;
    this.chance = chance;
    this.planner = new Planner(view.instances(), chance);
  }

  /** Returns the instances, with the tasks of this pass. */
  Fleet fleet() {
    return planner.fleet();
  }

  Collection<Instance> openings() {
    return openings.values();
  }

  Set<String> changed() {
    return changed;
  }

  int tasks() {
    return tasks;
  }

  /**
   * Places the next task, or all of a gang, or notes why not. The job's reserved slots come first.
   */
  boolean place(Applicant next) {
    Candidate job = next.job;
    List<String> reserved =
        view.holders().contains(job.name())
            ? ready.computeIfAbsent(job.name(), _ -> view.readyFor(job)).stream()
                .skip(next.places.size())
                .limit(job.together())
                .toList()
            : List.of();
    int wanted = job.together() - reserved.size();
    Shortage known = shortages.get(job.shape().demands());
    if (known != null && known.placeable < wanted) {
      return refuse(next, known, reserved.size());
    }
    if (job.together() == 1
        && next.lane.state() != Lane.State.READY
        && openings().stream().noneMatch(job.shape()::fits)) {
      return refuse(next, shortage(job, 0, fleet()), 0); // It has its turn only to claim room.
    }
    tellQueue(job);
    Planner trial = planner.copy();
    List<String> places = placeTogether(job, wanted, trial);
    if (places.size() < wanted) {
      Shortage shortage = shortage(job, places.size(), trial.fleet());
      shortages.put(job.shape().demands(), shortage);
      return refuse(next, shortage, reserved.size());
    }
    planner = trial;
    next.places.addAll(reserved);
    next.places.addAll(places);
    tasks += job.together();
    places.forEach(this::noteChange);
    shortages = new HashMap<>();
    return true;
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

  /** Places the tasks that start together, as far as they fit. */
  private List<String> placeTogether(Candidate job, int wanted, Planner on) {
    Map<String, Integer> failures = view.failures(job.shape().definition().taskDefinitionArn());
    Rules rules = job.rules();
    List<String> places = new ArrayList<>();
    while (places.size() < wanted) {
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

  private static Shortage shortage(Candidate job, int placeable, Fleet full) {
    return new Shortage(
        placeable,
        Suppliers.memoize(() -> WaitReason.NoPlace.of(full.instances(), job.need(), job.rules())));
  }

  private boolean refuse(Applicant next, Shortage shortage, int reserved) {
    next.why =
        () ->
            shortage
                .reason
                .get()
                .withReserved(view.reservedAgainst(next.job))
                .forGang(reserved + shortage.placeable, next.job.together());
    return false;
  }
}
