package dev.ordinal.batch.plan;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingLong;
import static java.util.Comparator.reverseOrder;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Decision;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which jobs of a cluster start tasks now. The highest priority goes first, then the share
 * that uses the least of the cluster for its weight, then the oldest job. A gang starts all of its
 * tasks in one turn or none; for other jobs each task is a turn. For the first job that does not
 * fit, it looks for a {@link Way} to make room.
 */
public final class QueuePlanner {
  private static final Comparator<Applicant> BY_AGE =
      comparingLong((Applicant each) -> each.candidate.job().submittedAt().millis())
          .thenComparing(each -> each.candidate.job().name());

  private static final long SECOND_MILLIS = 1_000;

  private final Queue queue;
  private final Room room;
  private final Collection<Candidate> jobs;
  private final RandomGenerator chance;
  private final SortedMap<String, Amount> used = new TreeMap<>();

  /** In the order of their first turns. */
  private final List<Applicant> applicants = new ArrayList<>();

  private Planner planner;

  /** The first job that does not fit. */
  private @Nullable String blocked;

  /**
   * The number of reserved instances. Only one job has reservations, so that no two wait for each
   * other.
   */
  private int kept;

  private QueuePlanner(Queue queue, Room room, Collection<Candidate> jobs, RandomGenerator chance) {
    this.queue = queue;
    this.room = room;
    this.jobs = jobs;
    this.chance = chance;
    this.planner = new Planner(room.instances(), chance);
  }

  /**
   * Returns what starts now, and why other jobs wait, in the order of the queue.
   *
   * @param jobs the unfinished jobs; those with nothing to start get no turn
   * @param chance draws among equally good instances
   */
  public static List<Turn> plan(
      Queue queue, Room room, Collection<Candidate> jobs, Moment now, RandomGenerator chance) {
    QueuePlanner planner = new QueuePlanner(queue, room, jobs, chance);
    jobs.forEach(planner::countUsed);
    jobs.stream()
        .filter(each -> !each.job().waiting().isEmpty())
        .map(Applicant::new)
        .collect(
            groupingBy(
                each -> each.candidate.job().wish().priority(),
                () -> new TreeMap<Integer, List<Applicant>>(reverseOrder()),
                toList()))
        .values()
        .forEach(equals -> planner.takeTurns(equals, now));
    return planner.applicants.stream().map(Applicant::turn).toList();
  }

  /** A job with the results of its turns so far. */
  private static final class Applicant {
    private final Candidate candidate;
    private final Deque<Integer> waiting;
    private final SortedMap<Integer, String> places = new TreeMap<>();
    private final SortedMap<Integer, List<String>> others = new TreeMap<>();
    private final SortedMap<String, Amount> held = new TreeMap<>();
    private @Nullable Way way;
    private @Nullable Wait wait;

    Applicant(Candidate candidate) {
      this.candidate = candidate;
      this.waiting = new ArrayDeque<>(candidate.job().waiting());
    }

    String share() {
      return candidate.job().wish().share();
    }

    boolean isDone() {
      return wait != null || waiting.isEmpty();
    }

    Turn turn() {
      return new Turn(candidate, places, others, way, held, wait);
    }
  }

  /** Counts what a job uses. Stopping tasks use their room until they have stopped. */
  private void countUsed(Candidate each) {
    int present =
        each.job().count(JobTask.State.STARTED) + each.job().count(JobTask.State.STOPPING);
    use(each, present);
  }

  private void use(Candidate candidate, int tasks) {
    String share = candidate.job().wish().share();
    Amount before = used.getOrDefault(share, Amount.NONE);
    used.put(share, before.plus(candidate.need(), tasks));
  }

  private double had(String share) {
    return used.getOrDefault(share, Amount.NONE).partOf(room.all()) / queue.weight(share);
  }

  private void takeTurns(List<Applicant> equals, Moment now) {
    SortedMap<String, Deque<Applicant>> shares =
        equals.stream()
            .sorted(BY_AGE)
            .collect(groupingBy(Applicant::share, TreeMap::new, toCollection(ArrayDeque::new)));
    Comparator<Map.Entry<String, Deque<Applicant>>> fair =
        comparingDouble(share -> had(share.getKey()));
    while (!shares.isEmpty()) {
      Deque<Applicant> next =
          Collections.min(
                  shares.entrySet(),
                  fair.thenComparing(comparing(share -> share.getValue().getFirst(), BY_AGE)))
              .getValue();
      Applicant first = next.getFirst();
      if (first.places.isEmpty()) {
        applicants.add(first);
      }
      takeTurn(first);
      if (first.wait instanceof Wait.NoPlace && kept == 0) {
        clear(first, now);
      }
      if (first.isDone()) {
        next.removeFirst();
      }
      if (next.isEmpty()) {
        shares.remove(first.share());
      }
    }
  }

  private void takeTurn(Applicant next) {
    int stopping = next.candidate.job().count(JobTask.State.STOPPING);
    boolean gang = next.candidate.job().wish().gang();
    if (blocked != null && !queue.backfill()) {
      next.wait = new Wait.Behind(blocked);
    } else if (gang && stopping > 0) {
      next.wait = new Wait.Stopping(stopping);
    } else {
      placeNext(next, gang);
    }
    if (next.wait != null && blocked == null) {
      blocked = next.candidate.job().name();
    }
  }

  /**
   * Places the next task, or all of a gang. The room held for the job counts as free, and stays
   * held if it does not start.
   */
  private void placeNext(Applicant next, boolean gang) {
    Planner before = planner;
    if (next.places.isEmpty() && (gang || !next.candidate.held().isEmpty())) {
      planner = planner.copy();
      giveBack(next.candidate, planner);
    }
    do {
      place(next);
    } while (gang && !next.isDone());
    if (gang && next.wait != null) {
      use(next.candidate, -next.places.size());
      next.places.clear();
    }
    if (next.places.isEmpty()) {
      planner = before;
    }
  }

  /**
   * The instances that the job could use if later jobs gave back the room held for them; empty if
   * even that is not enough. They do so as soon as instances are reserved for this job.
   */
  private SortedSet<String> placesWhereOthersHold(Applicant next) {
    List<Candidate> behind =
        jobs.stream()
            .filter(each -> !each.held().isEmpty())
            .filter(each -> applicants.stream().noneMatch(seen -> seen.candidate.equals(each)))
            .toList();
    if (behind.isEmpty()) {
      return new TreeSet<>();
    }
    Planner cleared = planner.copy();
    behind.forEach(each -> giveBack(each, cleared));
    if (next.places.isEmpty()) {
      giveBack(next.candidate, cleared);
    }
    int wanted = next.candidate.job().wish().gang() ? next.candidate.job().waiting().size() : 1;
    SortedSet<String> places = new TreeSet<>();
    for (int task = 0; task < wanted; task++) {
      switch (cleared.place(next.candidate.need(), next.candidate.rules())) {
        case Decision.Placed(Instance instance) -> places.add(instance.id());
        case Decision.Nowhere _ -> {
          return new TreeSet<>();
        }
      }
    }
    return places;
  }

  private static void giveBack(Candidate candidate, Planner to) {
    candidate.held().forEach((instance, room) -> to.giveBack(instance, room.cpu(), room.memory()));
  }

  /** Looks for a way to make room, and reserves the instances against later jobs. */
  private void clear(Applicant next, Moment now) {
    SortedSet<String> soonFree = placesWhereOthersHold(next);
    if (!soonFree.isEmpty()) {
      kept = soonFree.size();
      keep(soonFree);
      return;
    }
    Clearing clearing = new Clearing(next.candidate, jobs, room.seenBy(next.candidate));
    Optional<Way> way = queue.preemption() ? clearing.byStopping() : Optional.empty();
    long ageMillis = now.millis() - next.candidate.job().submittedAt().millis();
    // A job with held room keeps it: it was old enough by some scheduler's clock, or tasks were
    // stopped for it.
    boolean isOld =
        ageMillis >= queue.patienceSeconds() * SECOND_MILLIS || !next.candidate.held().isEmpty();
    if (way.isEmpty() && isOld) {
      way = clearing.byWaiting();
    }
    way.ifPresent(found -> {
      next.way = found;
      kept = found.places().size();
      keep(found.places().keySet());
      if (next.places.isEmpty()) {
        hold(next, found);
      }
    });
  }

  /** Holds the part of the needed room that is free already. */
  private void hold(Applicant next, Way way) {
    for (Instance instance : room.seenBy(next.candidate).instances()) {
      int tasks = way.places().getOrDefault(instance.id(), 0);
      Amount part =
          Amount.NONE.plus(next.candidate.need(), tasks).within(Amount.of(instance.free()));
      if (!part.equals(Amount.NONE)) {
        next.held.put(instance.id(), part);
      }
    }
  }

  /**
   * Excludes the reserved instances from further placements. Earlier placements on other instances
   * stay.
   */
  private void keep(Set<String> chosen) {
    Fleet others = room.instances();
    for (String id : chosen) {
      others = others.without(id);
    }
    planner = new Planner(others, chance);
    for (Applicant each : applicants) {
      each.places.values().stream()
          .filter(instance -> !chosen.contains(instance))
          .forEach(
              instance -> planner.placeOn(instance, each.candidate.need(), each.candidate.rules()));
    }
  }

  private void place(Applicant next) {
    Rules rules = next.candidate.rules();
    String job = next.candidate.job().name();
    Predicate<Instance> near = each -> room.near().test(job, each.id());
    switch (planner.placePreferring(next.candidate.need(), rules, near)) {
      case Decision.Placed(Instance instance) -> {
        int number = next.waiting.removeFirst();
        next.places.put(number, instance.id());
        next.others.put(number, alternatives(next.candidate, instance));
        use(next.candidate, 1);
      }
      case Decision.Nowhere(SortedMap<String, Obstacle> obstacles) ->
          next.wait =
              new Wait.NoPlace(
                  next.places.size(), next.candidate.job().waiting().size(), kept, obstacles);
    }
  }

  /** They are drawn at random, because the next best instances are those that fill up next. */
  private List<String> alternatives(Candidate candidate, Instance chosen) {
    Rules rules = candidate.rules();
    Rules anywhere = new Rules(rules.group(), rules.queries(), rules.distinctInstance(), List.of());
    // A search that fails ranks the instances. The copy keeps that from replacing the ranking.
    Planner drawing = planner.copy();
    return drawing.others(candidate.need(), anywhere, drawing.choice(anywhere), chosen).stream()
        .map(Instance::id)
        .toList();
  }
}
