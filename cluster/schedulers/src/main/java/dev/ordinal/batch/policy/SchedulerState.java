package dev.ordinal.batch.policy;

import dev.ordinal.common.Internal;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Limits;
import dev.ordinal.proto.scheduler.v1.Place;
import dev.ordinal.proto.scheduler.v1.Refusal;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.Use;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A scheduler's copy of the instances and of its jobs. It changes between the calls of a policy.
 */
public final class SchedulerState {
  private static final Comparator<Job> BY_ARRIVAL =
      Comparator.comparingDouble(Job::getSubmittedAt)
          .thenComparingInt(Job::getSequence)
          .thenComparing(Job::getName)
          .thenComparingInt(Job::getIndex)
          .thenComparing(Job::getId);

  private final NavigableMap<String, Instance> instances = new TreeMap<>();
  private final Map<String, Job> byId = new HashMap<>();
  private final NavigableSet<Job> jobs = new TreeSet<>(BY_ARRIVAL);
  private final Map<String, Use> jobUse = new HashMap<>();
  private final Map<String, Use> instanceUse = new HashMap<>();
  private final List<State> changes = new ArrayList<>();
  private State last = State.getDefaultInstance();
  private Limits limits = Limits.getDefaultInstance();
  private List<Refusal> refusals = List.of();

  public long order() {
    return last.getOrder();
  }

  /** Returns the cluster's time in seconds since 1970. It is virtual in a test or a replay. */
  public double time() {
    return last.getTime();
  }

  /** Returns the instances by ID. */
  public SortedMap<String, Instance> instances() {
    return Collections.unmodifiableSortedMap(instances);
  }

  /** Returns the jobs in all phases, the oldest first. */
  public Collection<Job> jobs() {
    return Collections.unmodifiableCollection(jobs);
  }

  /** Returns the jobs in one phase, the oldest first. */
  public List<Job> jobs(Job.Phase phase) {
    return jobs.stream().filter(job -> job.getPhase() == phase).toList();
  }

  /** Returns for how many seconds a job has run, over all its attempts. */
  public double attained(Job job) {
    double present = job.hasRunningSince() ? Math.max(0, time() - job.getRunningSince()) : 0;
    // The times have whole milliseconds. Without rounding, float errors would break ties.
    return Math.rint((job.getAttainedSeconds() + present) * 1_000) / 1_000;
  }

  /** Returns what a running job really uses; empty if none of its tasks is measured. */
  public Optional<Use> use(Job job) {
    return Optional.ofNullable(jobUse.get(job.getId()))
        .filter(_ -> job.getPhase() == Job.Phase.RUNNING);
  }

  /** Returns what the tasks of all schedulers really use there; empty if none is measured. */
  public Optional<Use> use(Instance instance) {
    return Optional.ofNullable(instanceUse.get(instance.getId()));
  }

  /** Returns the minimum run time, and the ceilings of the jobs' shares. */
  public Limits limits() {
    return limits;
  }

  /** Returns the refused items of the last plan. */
  public List<Refusal> refusals() {
    return refusals;
  }

  /** Returns the messages since the last plan, for a policy that keeps an index of its own. */
  public List<State> changes() {
    return Collections.unmodifiableList(changes);
  }

  static boolean isPlaced(Job job) {
    return job.getPhase() == Job.Phase.RUNNING || job.getPhase() == Job.Phase.STARTING;
  }

  Stream<Instance> instancesOf(Job job) {
    return job.getPlacesList().stream()
        .map(Place::getInstance)
        .distinct()
        .flatMap(id -> Stream.ofNullable(instances.get(id)));
  }

  /** Returns the IDs of the jobs that wait for something which the state does not show. */
  Set<String> barred() {
    return refusals.stream().filter(this::bars).map(Refusal::getJob).collect(Collectors.toSet());
  }

  private boolean bars(Refusal refusal) {
    Job job = byId.get(refusal.getJob());
    Refusal.Cause cause = refusal.getCause();
    return job != null
        && !isPlaced(job)
        && (cause == Refusal.Cause.CEILING
            || cause == Refusal.Cause.INVALID
            || (job.getConstrained() && cause == Refusal.Cause.NO_ROOM));
  }

  @Internal
  public String cursor() {
    return last.getCursor();
  }

  /** Applies the next message. */
  @Internal
  public void apply(State part) {
    if (part.getSnapshot()) {
      instances.clear();
      byId.clear();
      jobs.clear();
      jobUse.clear();
      instanceUse.clear();
      changes.clear();
    }
    part.getRemovedInstancesList().forEach(instances::remove);
    part.getInstancesList().forEach(each -> instances.put(each.getId(), each));
    part.getRemovedJobsList().forEach(this::remove);
    for (Job job : part.getJobsList()) {
      remove(job.getId());
      byId.put(job.getId(), job);
      jobs.add(job);
    }
    part.getJobUseList().forEach(each -> note(jobUse, each));
    part.getInstanceUseList().forEach(each -> note(instanceUse, each));
    limits = part.hasLimits() ? part.getLimits() : limits;
    changes.add(part);
    last = part;
  }

  private static void note(Map<String, Use> known, Use use) {
    if (use.getMeasured() > 0) {
      known.put(use.getId(), use);
    } else {
      known.remove(use.getId());
    }
  }

  private void remove(String id) {
    Optional.ofNullable(byId.remove(id)).ifPresent(jobs::remove);
  }

  /** Notes the result of a plan. */
  @Internal
  public void planned(List<Refusal> refused) {
    refusals = List.copyOf(refused);
    changes.clear();
  }
}
