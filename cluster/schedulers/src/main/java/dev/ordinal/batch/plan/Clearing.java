package dev.ordinal.batch.plan;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.scheduler.chain.Decision;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Finds the instances that a job would get if other jobs gave up theirs. The result depends only on
 * the state, so all schedulers find the same instances in every pass.
 */
final class Clearing {
  /** The order of preemption: lowest priority first, then the youngest job. */
  private static final Comparator<Candidate> WEAKEST =
      comparingInt((Candidate each) -> each.job().wish().priority())
          .thenComparing(
              comparingLong((Candidate each) -> each.job().submittedAt().millis()).reversed())
          .thenComparing(each -> each.job().name());

  private final Candidate job;
  private final List<Candidate> others;
  private final Fleet instances;

  Clearing(Candidate job, Collection<Candidate> jobs, Fleet instances) {
    this.job = job;
    this.others = jobs.stream().filter(each -> !each.equals(job)).sorted(WEAKEST).toList();
    this.instances = instances;
  }

  /** The instances to wait for until other jobs have ended; empty if waiting would not help. */
  Optional<Way> byWaiting() {
    List<String> places = places(without((_, _) -> true), List.of());
    return helps(places) ? Optional.of(Way.to(places, new TreeMap<>())) : Optional.empty();
  }

  /**
   * The instances to clear by stopping tasks of less important jobs, where there will be no room
   * otherwise; empty if that would not help.
   */
  Optional<Way> byStopping() {
    Fleet soon = without((_, part) -> part.is(JobTask.State.STOPPING));
    List<String> places = places(soon, List.of());
    if (!isEnough(places)) {
      places =
          places(
              without((other, part) -> part.is(JobTask.State.STOPPING) || yields(other)), places);
    }
    return helps(places) ? Optional.of(Way.to(places, stops(soon, places))) : Optional.empty();
  }

  private boolean yields(Job other) {
    return other.wish().priority() < job.job().wish().priority();
  }

  private boolean isEnough(List<String> places) {
    return places.size() == job.job().waiting().size();
  }

  /** A gang needs room for all its tasks. Any other job is helped by room for one more. */
  private boolean helps(List<String> places) {
    return job.job().wish().gang()
        ? isEnough(places)
        : places.size() > places(instances, List.of()).size();
  }

  /**
   * Chooses an instance for each waiting task, as far as possible. The choices in {@code first} are
   * kept.
   */
  private List<String> places(Fleet cleared, List<String> first) {
    Planner planner = new Planner(cleared, new Random(0));
    List<String> places = new ArrayList<>(first);
    first.forEach(instance -> planner.placeOn(instance, job.need(), job.rules()));
    while (!isEnough(places)
        && planner.place(job.need(), job.rules()) instanceof Decision.Placed(Instance instance)) {
      places.add(instance.id());
    }
    return places;
  }

  /** The instances as they would be without certain tasks of other jobs. */
  private Fleet without(BiPredicate<Job, JobTask> gone) {
    Fleet after = instances;
    for (Candidate other : others) {
      for (JobTask part : other.job().parts()) {
        if (part.isPresent() && gone.test(other.job(), part)) {
          Optional<Instance> host = Optional.ofNullable(part.place()).flatMap(after::instance);
          after = host.map(each -> less(each, other)).map(after::with).orElse(after);
        }
      }
    }
    return after;
  }

  /** The tasks that must stop to make room on these instances. */
  private SortedMap<String, SortedSet<Integer>> stops(Fleet fleet, List<String> places) {
    SortedMap<String, Instance> soon = new TreeMap<>();
    places.forEach(place -> soon.put(place, fleet.instance(place).orElseThrow()));
    SortedMap<String, SortedSet<Integer>> stops = new TreeMap<>();
    for (String place : places) {
      while (!fits(Objects.requireNonNull(soon.get(place))) && stopNext(place, soon, stops)) {}
      soon.computeIfPresent(place, (_, each) -> each.with(job.need(), job.job().group()));
    }
    return stops;
  }

  private boolean fits(Instance instance) {
    return Planner.obstacle(instance, job.need(), job.rules()) == null;
  }

  /** Adds one more task on this instance to the tasks to stop, if there is one. */
  private boolean stopNext(
      String place, SortedMap<String, Instance> soon, SortedMap<String, SortedSet<Integer>> stops) {
    for (Candidate other : others) {
      for (int number : yields(other.job()) ? other.job().startedOn(place) : List.<Integer>of()) {
        if (stops.computeIfAbsent(other.job().name(), _ -> new TreeSet<>()).add(number)) {
          soon.computeIfPresent(place, (_, each) -> less(each, other));
          return true;
        }
      }
    }
    return false;
  }

  private static Instance less(Instance instance, Candidate other) {
    return instance.without(other.need(), other.job().group());
  }
}
