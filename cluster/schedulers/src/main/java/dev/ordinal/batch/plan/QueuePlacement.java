package dev.ordinal.batch.plan;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.GangPlanner;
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
import java.util.stream.Stream;

/**
 * Places the tasks of one pass with the {@link Planner}. The engine keeps these places, unless a
 * rival has filled one.
 */
final class QueuePlacement {
  private final ClusterView view;
  private final RandomGenerator chance;
  private final LentRoom lent;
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
    this.lent = new LentRoom(view);
    this.planner = new Planner(view.instances(), chance);
  }

  /** Returns the instances, with the tasks of this pass. */
  Fleet fleet() {
    return planner.fleet();
  }

  Collection<Instance> openings() {
    return openings.values();
  }

  Collection<Instance> lent() {
    return lent.instances();
  }

  Set<String> changed() {
    return changed;
  }

  int tasks() {
    return tasks;
  }

  /** Places the next task, or all of a gang, or notes why not. */
  boolean place(Applicant next) {
    return placeInFreeRoom(next) || backfill(next);
  }

  private boolean backfill(Applicant next) {
    Candidate job = next.job;
    List<String> places =
        lent.places(
            job,
            fleet(),
            open ->
                job.shape().rules().sameAttribute() == null
                    ? placeTogether(job, job.together(), new Planner(open, chance))
                    : new GangPlanner(open, failures(job), chance)
                        .place(new Gang(job.need(), job.rules(), job.together())));
    if (places.isEmpty()) {
      return false;
    }
    Fleet after = fleet();
    for (String id : places) {
      lent.take(id, job);
      Instance before = after.instance(id).orElseThrow();
      after =
          after.with(lent.masked(id).orElseGet(() -> before.with(job.need(), job.job().group())));
    }
    planner = new Planner(after, chance);
    next.why = null;
    return assign(next, places);
  }

  /** The job's reserved slots come first. */
  private boolean placeInFreeRoom(Applicant next) {
    Candidate job = next.job;
    List<String> reserved =
        view.holders().contains(job.name())
            ? ready.computeIfAbsent(job.name(), _ -> view.readyFor(job)).stream()
                .skip(next.places.size())
                .limit(job.together())
                .toList()
            : List.of();
    int wanted = job.together() - reserved.size();
    Shortage known = shortages.get(job.demands());
    if (known != null && known.placeable < wanted) {
      return refuse(next, known, reserved.size());
    }
    if (job.together() == 1
        && next.lane.state() != Lane.State.READY
        && openings().stream().noneMatch(job.shape()::fits)) {
      return refuse(next, shortage(job, 0, fleet()), 0); // It has its turn only to claim room.
    }
    tellQueue(job);
    if (job.shape().rules().sameAttribute() != null) {
      return placeInOneDomain(next, reserved);
    }
    Planner trial = planner.copy();
    if (job.shape().rules().distinctInstance()) {
      reserved.forEach(id -> trial.countTask(id, job.job().group()));
    }
    List<String> places = placeTogether(job, wanted, trial);
    if (places.size() < wanted) {
      Shortage shortage = shortage(job, places.size(), trial.fleet());
      if (reserved.isEmpty() || !job.shape().rules().distinctInstance()) {
        shortages.put(job.demands(), shortage);
      }
      return refuse(next, shortage, reserved.size());
    }
    planner = trial;
    return accept(next, reserved, places);
  }

  /** A gang leaves its reserved slots if only another domain has room for all of it. */
  private boolean placeInOneDomain(Applicant next, List<String> reserved) {
    Candidate job = next.job;
    Gang gang = new Gang(job.need(), job.rules(), job.together());
    GangPlanner gangs = new GangPlanner(fleet(), failures(job), chance);
    List<String> completed = reserved.isEmpty() ? List.of() : gangs.complete(gang, reserved);
    List<String> all = completed.isEmpty() ? gangs.place(gang) : completed;
    if (all.isEmpty()) {
      List<Instance> instances = fleet().instances();
      Shortage shortage =
          new Shortage(
              gang.placeable(instances),
              Suppliers.memoize(() -> WaitReason.NoPlace.of(instances, gang)));
      shortages.put(job.demands(), shortage);
      return refuse(next, shortage, reserved.size());
    }
    List<String> used = completed.isEmpty() ? List.of() : reserved;
    List<String> places = all.subList(used.size(), all.size());
    for (String id : places) {
      var _ = planner.placeOn(id, gang.need(), gang.rules());
    }
    return accept(next, used, places);
  }

  private boolean accept(Applicant next, List<String> reserved, List<String> places) {
    Stream.concat(reserved.stream(), places.stream()).forEach(id -> lent.take(id, next.job));
    next.places.addAll(reserved);
    return assign(next, places);
  }

  private boolean assign(Applicant next, List<String> places) {
    next.places.addAll(places);
    tasks += next.job.together();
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
    Map<String, Integer> failures = failures(job);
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

  private Map<String, Integer> failures(Candidate job) {
    return view.failures(job.shape().definition().taskDefinitionArn());
  }

  private static Shortage shortage(Candidate job, int placeable, Fleet full) {
    return new Shortage(
        placeable,
        Suppliers.memoize(() -> WaitReason.NoPlace.of(full.instances(), job.need(), job.rules())));
  }

  private boolean refuse(Applicant next, Shortage shortage, int reserved) {
    // The free room may be in another domain than the reserved slots.
    int placeable =
        next.job.shape().rules().sameAttribute() == null
            ? reserved + shortage.placeable
            : Math.max(reserved, shortage.placeable);
    next.why =
        () ->
            shortage
                .reason
                .get()
                .withReserved(view.reservedAgainst(next.job))
                .forGang(placeable, next.job.together());
    return false;
  }
}
