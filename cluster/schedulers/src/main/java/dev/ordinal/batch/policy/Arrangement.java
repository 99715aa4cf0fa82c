package dev.ordinal.batch.policy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Place;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/** Makes one plan of {@link JobPlan#arrange}. */
final class Arrangement {
  private final SchedulerState state;
  private final JobPlan plan = new JobPlan();
  private final Set<Job> staying = new LinkedHashSet<>();
  private final Set<Job> order = new LinkedHashSet<>();
  private final Set<String> barred;
  private final Layout layout;
  private final CeilingRoom ceilings;
  private final LeftOut leftOut;
  private final Map<Job, List<String>> placed = new LinkedHashMap<>();
  private final Map<Job, Job> successors = new HashMap<>();
  private final Map<String, Job> lastOfShare = new HashMap<>();

  Arrangement(
      SchedulerState state,
      Collection<Job> jobs,
      @Nullable ToDoubleBiFunction<Job, Instance> preference) {
    this.state = state;
    staying.addAll(Claims.defended(jobs));
    double minRun = state.limits().getMinRunSeconds();
    for (Job job : state.jobs()) {
      if (minRun > 0 && job.hasRunningSince() && job.getRunningSince() + minRun > state.time()) {
        staying.add(job);
        plan.wakeAt(job.getRunningSince() + minRun);
      }
    }
    order.addAll(staying);
    order.addAll(jobs);
    this.barred = state.barred();
    this.layout = new Layout(state, order, preference);
    this.ceilings = new CeilingRoom(state.limits().getCeilingsList());
    this.leftOut = new LeftOut(state, plan);
  }

  JobPlan plan() {
    for (Job job : order) {
      if (!(SchedulerState.isPlaced(job) && keep(job)) && !place(job)) {
        leftOut.add(job);
      }
    }
    // Each suspension stands just before its successor, so that a plan which is cut has both.
    ListMultimap<Job, Job> suspended = ArrayListMultimap.create();
    for (Job job : state.jobs()) {
      if (SchedulerState.isPlaced(job) && !staying.contains(job) && !placed.containsKey(job)) {
        successor(job).ifPresentOrElse(next -> suspended.put(next, job), () -> plan.suspend(job));
      }
    }
    placed.forEach((job, instances) -> {
      suspended.get(job).forEach(each -> plan.suspendFor(each, job));
      if (SchedulerState.isPlaced(job)) {
        successor(job)
            .ifPresentOrElse(
                next -> plan.moveFor(job, instances, next), () -> plan.move(job, instances));
      } else {
        plan.start(job, instances);
      }
    });
    return plan;
  }

  /** A successor that is suspended itself passes on its own. */
  private Optional<Job> successor(Job job) {
    return Optional.ofNullable(successors.get(job))
        .flatMap(next -> placed.containsKey(next) ? Optional.of(next) : successor(next));
  }

  private boolean keep(Job job) {
    boolean isAllowed = ceilings.holds(job);
    Optional<Job> successor =
        layout
            .successor(job)
            .or(() -> Optional.ofNullable(isAllowed ? null : lastOfShare.get(job.getShare())));
    if (staying.contains(job) || (isAllowed && successor.isEmpty() && !layout.hasBetterRoom(job))) {
      staying.add(job);
      layout.keep(job);
      ceilings.take(job);
      leftOut.noteStaying(job);
      return true;
    }
    layout.remove(job);
    successor.ifPresent(next -> successors.put(job, next));
    return false;
  }

  private boolean place(Job job) {
    // A move must name its instances.
    if (!ceilings.holds(job) || (SchedulerState.isPlaced(job) && job.getConstrained())) {
      return false;
    } else if (barred.contains(job.getId())) {
      placed.put(job, List.of());
      return true;
    }
    List<Instance> instances = layout.place(job);
    if (instances.isEmpty()) {
      return false;
    }
    ceilings.take(job);
    leftOut.notePlaced(job, instances);
    if (!SchedulerState.isPlaced(job)) {
      lastOfShare.put(job.getShare(), job);
    }
    List<String> ids = Lists.transform(instances, Instance::getId);
    // No move changes only the GPUs. Such a job is suspended, and the next plan starts it.
    if (!HashMultiset.create(ids)
        .equals(HashMultiset.create(Lists.transform(job.getPlacesList(), Place::getInstance)))) {
      placed.put(job, job.getConstrained() ? List.of() : ids);
    }
    return true;
  }
}
