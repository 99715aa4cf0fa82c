package dev.ordinal.batch.policy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Need;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what becomes of the jobs that get no capacity in a plan. It gets all jobs in their order.
 * One that only the work of others keeps out joins the cluster's queue.
 */
final class LeftOut {
  /** This many jobs of one share and rank queue at a time. */
  private static final int QUEUED_MAX = 100;

  /** This many of those may have one size. */
  private static final int QUEUED_ALIKE_MAX = 10;

  private static final int REASONS_MAX = 100;
  private static final String NO_ROOM =
      "The policy has found no room for it beside the jobs that come first.";
  private static final String AT_CEILING =
      "The jobs that come first use up the ceiling of its share.";

  private final SchedulerState state;
  private final JobPlan plan;
  private final boolean hasRivals;
  private final Space space;
  private final CeilingRoom ceilings;
  private final List<String> spared = new ArrayList<>();
  private final Multiset<Claims.Terms> queued = HashMultiset.create();
  private final Multiset<Size> queuedAlike = HashMultiset.create();
  private int reasons;

  private record Size(Claims.Terms terms, Need need, int tasks, String constrainedJob) {}

  LeftOut(SchedulerState state, JobPlan plan) {
    this.state = state;
    this.plan = plan;
    this.hasRivals =
        state.jobs(Job.Phase.WAITING).stream().anyMatch(Job::getClaimed)
            || !state.limits().getCeilingsList().equals(state.limits().getTotalCeilingsList())
            || state.instances().values().stream()
                .anyMatch(each -> each.getOpen() && !each.getUsable().equals(each.getTotal()));
    this.space = new Space(state, Instance::getTotal);
    this.ceilings = new CeilingRoom(state.limits().getTotalCeilingsList());
  }

  void noteStaying(Job job) {
    spared.add(job.getId());
    ceilings.take(job);
    state
        .instancesOf(job)
        .forEach(each -> space.set(each, Rooms.without(space.of(each), job, each)));
  }

  void notePlaced(Job job, List<Instance> instances) {
    ceilings.take(job);
    instances.forEach(each -> space.set(each, Rooms.without(space.of(each), job.getNeed())));
  }

  void add(Job job) {
    plan.explainOthers(NO_ROOM);
    if (job.getPhase() != Job.Phase.WAITING) {
      return;
    }
    Item.Builder item = Item.newBuilder().setJob(job.getId()).setAction(Item.Action.WAIT);
    if (hasRivals && admit(job)) {
      plan.addDefault(item.setQueues(true).addAllSpares(spared).build());
      spared.clear();
    } else if (reasons < REASONS_MAX && !ceilings.holds(job)) {
      reasons++;
      plan.addDefault(item.setReason(AT_CEILING).build());
    }
  }

  private boolean admit(Job job) {
    if (job.getClaimed()) {
      return !space.firstFit(job).isEmpty();
    }
    Size size =
        new Size(
            Claims.Terms.of(job),
            job.getNeed(),
            job.getTasks(),
            job.getConstrained() ? job.getName() : "");
    boolean joins =
        queued.count(size.terms) < QUEUED_MAX
            && queuedAlike.count(size) < QUEUED_ALIKE_MAX
            && ceilings.holds(job)
            && !space.firstFit(job).isEmpty();
    if (joins) {
      queued.add(size.terms);
      queuedAlike.add(size);
    }
    return joins;
  }
}
