package dev.ordinal.replay.play;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.ordinal.batch.JobReconciler;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.UnexplainedPolicy;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schedulers of one run. */
final class PlayedSchedulers implements AutoCloseable {
  private final SimulatedCluster cluster;
  private final StateTimes times;
  private final ListMultimap<Contender, SchedulerCopy> copies = LinkedListMultimap.create();
  private final List<PlannerCopy> planners = new ArrayList<>();

  /** Holds the policy that the first copy of each such scheduler runs, by its name. */
  private final Map<String, TimedPolicy> timed = new LinkedHashMap<>();

  private @Nullable ClusterStore storeOfBatch;

  PlayedSchedulers(SimulatedCluster cluster, StateTimes times) {
    this.cluster = cluster;
    this.times = times;
  }

  /** Custom job schedulers need the shipped one, which records ends and starts successors. */
  void startAll(List<Contender> contenders) {
    contenders.forEach(this::start);
    if (!planners.isEmpty() && contenders.stream().noneMatch(Contender.Batch.class::isInstance)) {
      start(new Contender.Batch(Job.SCHEDULER, false));
    }
  }

  /** Starts one more copy. */
  @CanIgnoreReturnValue
  SchedulerCopy start(Contender contender) {
    boolean isFirst = !copies.containsKey(contender);
    SchedulerCopy copy =
        switch (contender) {
          case Contender.OfPolicy(String name, Supplier<Policy> policy) ->
              new ProgramCopy(
                  cluster.schedule(
                      name,
                      () ->
                          new UnexplainedPolicy(
                              isFirst ? watched(name, policy.get()) : policy.get())));
          case Contender.Batch(_, boolean preempts) -> startBatch(preempts);
          case Contender.OfPlanner custom -> {
            planners.add(new PlannerCopy(cluster, custom, times));
            yield planners.getLast();
          }
        };
    copies.put(contender, copy);
    return copy;
  }

  private SchedulerCopy startBatch(boolean preempts) {
    var _ =
        new Jobs(cluster.store(), cluster::now)
            .change(
                cluster.name(),
                usual ->
                    new Queue(
                        usual.backfill(), usual.patienceSeconds(), preempts, usual.weights()));
    return new ProgramCopy(cluster.reconcile(Job.SCHEDULER, this::jobReconciler));
  }

  private JobReconciler jobReconciler(ClusterStore own) {
    storeOfBatch = own;
    return new JobReconciler(new Engine(own, cluster.realm()));
  }

  /** Returns the store of the shipped job scheduler, once that has started. */
  Optional<ClusterStore> storeOfBatch() {
    return Optional.ofNullable(storeOfBatch);
  }

  private Policy watched(String name, Policy policy) {
    if (!TimedPolicy.getsTime(policy)) {
      return policy;
    }
    TimedPolicy watched = new TimedPolicy(name, policy, times.clock());
    timed.put(name, watched);
    return watched;
  }

  /** All that were started, the first one first. */
  List<Contender> contenders() {
    return List.copyOf(copies.keySet());
  }

  SchedulerCopy firstCopy(Contender contender) {
    return copies.get(contender).getFirst();
  }

  boolean hasPlanners() {
    return !planners.isEmpty();
  }

  boolean hasTimedPolicies() {
    return !timed.isEmpty();
  }

  void tasksChanged() {
    timed.values().forEach(TimedPolicy::tasksChanged);
  }

  /** Lets the custom job schedulers plan on one state, and returns whether any has. */
  boolean plan() {
    planners.forEach(PlannerCopy::plan);
    boolean hasPlanned = false;
    for (PlannerCopy each : planners) {
      hasPlanned |= each.commit();
    }
    Collections.rotate(planners, hasPlanned ? 1 : 0); // Nobody wins all races.
    return hasPlanned;
  }

  /** The next wake-up of a custom job scheduler, or {@link Trace#NEVER}. */
  long nextWakeUp() {
    return planners.stream().mapToLong(PlannerCopy::wakeAt).min().orElse(Trace.NEVER);
  }

  /** Finds the first time before {@code limit} at which a policy of the kit has other wishes. */
  OptionalLong nextWishes(long limit) {
    while (!timed.isEmpty()) {
      TimedPolicy first =
          Collections.min(timed.values(), Comparator.comparingLong(TimedPolicy::nextCall));
      long time = first.nextCall();
      if (time >= limit) {
        break;
      } else if (first.call()) {
        return OptionalLong.of(time);
      }
    }
    return OptionalLong.empty();
  }

  long conflicts(Contender contender) {
    return copies.get(contender).stream().mapToLong(SchedulerCopy::conflicts).sum();
  }

  List<String> notes() {
    return Stream.concat(
            planners.stream().map(PlannerCopy::mistake),
            timed.values().stream().map(TimedPolicy::lateness))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    planners.forEach(PlannerCopy::close);
  }
}
