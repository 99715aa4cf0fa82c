package dev.ordinal.batch.policy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.ordinal.common.Internal;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Plan;
import java.util.List;

/** Collects the decisions of a policy, the most urgent first. It may have one for each job. */
public final class JobPlan {
  private final Plan.Builder plan;

  public JobPlan() {
    this.plan = Plan.newBuilder();
  }

  /** Begins with a message of the protocol. It keeps its order ID, if it has one. */
  public JobPlan(Plan message) {
    this.plan = message.toBuilder();
  }

  /** Starts a job wherever its strategy finds room. */
  @CanIgnoreReturnValue
  public JobPlan start(Job job) {
    return start(job, List.of());
  }

  /** Starts a job on these instances: one ID for each task, by rank. */
  @CanIgnoreReturnValue
  public JobPlan start(Job job, List<String> instances) {
    return add(item(job, Item.Action.START).addAllInstances(instances));
  }

  /** Stops a job, and lets it wait again. The starts of this plan may use its room. */
  @CanIgnoreReturnValue
  public JobPlan suspend(Job job) {
    return add(item(job, Item.Action.SUSPEND));
  }

  /** Suspends a job and starts it on these instances, if they have room. */
  @CanIgnoreReturnValue
  public JobPlan move(Job job, List<String> instances) {
    return add(item(job, Item.Action.MOVE).addAllInstances(instances));
  }

  /** Tells users why a job waits, in at most 200 characters. */
  @CanIgnoreReturnValue
  public JobPlan explain(Job job, String reason) {
    return add(item(job, Item.Action.WAIT).setReason(reason));
  }

  /** Asks for a call at this time, in seconds since 1970. The earliest of several counts. */
  @CanIgnoreReturnValue
  public JobPlan wakeAt(double time) {
    plan.setWakeAt(plan.hasWakeAt() ? Math.min(plan.getWakeAt(), time) : time);
    return this;
  }

  private static Item.Builder item(Job job, Item.Action action) {
    return Item.newBuilder().setJob(job.getId()).setAction(action);
  }

  private JobPlan add(Item.Builder item) {
    plan.addItems(item);
    return this;
  }

  /** Returns it as the answer to a state. */
  @Internal
  public Plan answering(SchedulerState state) {
    return plan.getOrder() == 0 ? plan.clone().setOrder(state.order()).build() : plan.build();
  }
}
