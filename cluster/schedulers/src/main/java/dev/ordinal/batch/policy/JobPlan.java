package dev.ordinal.batch.policy;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.ordinal.common.Internal;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleBiFunction;

/** Collects the decisions of a policy, the most urgent first. It may have one for each job. */
public final class JobPlan {
  private final Plan.Builder plan;

  /** Holds the items for the jobs that a helper has left out. The policy's own replace them. */
  private final List<Item> defaults = new ArrayList<>();

  private final Set<String> decided = new HashSet<>();

  public JobPlan() {
    this.plan = Plan.newBuilder();
  }

  /** Begins with a message of the protocol. It keeps its order ID, if it has one. */
  public JobPlan(Plan message) {
    this.plan = message.toBuilder();
    message.getItemsList().forEach(item -> decided.add(item.getJob()));
  }

  /**
   * Runs these jobs in this order, as far as they fit, and suspends all others. A job takes free
   * capacity first, and then displaces the last jobs in the order. A displaced job moves if it fits
   * elsewhere. A job that is blocked by other schedulers' tasks reserves capacity and preempts by
   * the cluster's rules.
   */
  public static JobPlan arrange(SchedulerState state, Collection<Job> jobs) {
    return new Arrangement(state, jobs, null).plan();
  }

  /**
   * The same with a score for each instance. A job gets the best instance that the earlier jobs
   * leave, and moves if a better one is available. A gang scores as its worst instance.
   */
  public static JobPlan arrange(
      SchedulerState state, Collection<Job> jobs, ToDoubleBiFunction<Job, Instance> preference) {
    return new Arrangement(state, jobs, preference).plan();
  }

  /**
   * Starts these jobs in this order, as far as they fit into the free capacity. It leaves running
   * jobs alone. A job that is blocked by other schedulers' tasks reserves capacity and preempts by
   * the cluster's rules.
   *
   * @param passing false: the first job that does not fit holds back all later ones
   */
  public static JobPlan fill(SchedulerState state, Collection<Job> jobs, boolean passing) {
    JobPlan plan = new JobPlan();
    Space space = new Space(state, Instance::getFree);
    CeilingRoom ceilings = new CeilingRoom(state.limits().getCeilingsList());
    LeftOut leftOut = new LeftOut(state, plan);
    Set<String> barred = state.barred();
    for (Job job : state.jobs().stream().filter(SchedulerState::isPlaced).toList()) {
      ceilings.take(job);
      leftOut.noteStaying(job);
    }
    for (Job job : jobs.stream().filter(each -> !SchedulerState.isPlaced(each)).toList()) {
      List<Instance> found = ceilings.holds(job) ? space.firstFit(job) : List.of();
      if (found.isEmpty()) {
        leftOut.add(job);
      } else {
        plan.start(job, job.getConstrained() ? List.of() : Lists.transform(found, Instance::getId));
      }
      if (!found.isEmpty() && !barred.contains(job.getId())) {
        space.take(job, found);
        ceilings.take(job);
        leftOut.notePlaced(job, found);
      } else if (!passing) {
        break;
      }
    }
    return plan;
  }

  /** Returns whether the plan already has a decision for this job. Only one is allowed. */
  public boolean contains(Job job) {
    return decided.contains(job.getId());
  }

  /** Starts a job wherever its placement strategy chooses. */
  @CanIgnoreReturnValue
  public JobPlan start(Job job) {
    return start(job, List.of());
  }

  /** Starts a job on these instances: one ID for each task, by rank. */
  @CanIgnoreReturnValue
  public JobPlan start(Job job, List<String> instances) {
    return add(item(job, Item.Action.START).addAllInstances(instances));
  }

  /** Stops a job and requeues it. Jobs that this plan starts may use its capacity. */
  @CanIgnoreReturnValue
  public JobPlan suspend(Job job) {
    return add(item(job, Item.Action.SUSPEND));
  }

  /** Suspends a job and starts it on these instances, if it fits there. */
  @CanIgnoreReturnValue
  public JobPlan move(Job job, List<String> instances) {
    return add(item(job, Item.Action.MOVE).addAllInstances(instances));
  }

  /** Suspends a job only if its successor, which this plan starts or moves, can be placed. */
  @CanIgnoreReturnValue
  public JobPlan suspendFor(Job job, Job successor) {
    return add(item(job, Item.Action.SUSPEND).setSuccessor(successor.getId()));
  }

  /** Moves a job only if its successor, which this plan starts or moves, can be placed. */
  @CanIgnoreReturnValue
  public JobPlan moveFor(Job job, List<String> instances, Job successor) {
    return add(
        item(job, Item.Action.MOVE).addAllInstances(instances).setSuccessor(successor.getId()));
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

  void addDefault(Item item) {
    defaults.add(item);
  }

  void explainOthers(String reason) {
    plan.setReason(reason);
  }

  private static Item.Builder item(Job job, Item.Action action) {
    return Item.newBuilder().setJob(job.getId()).setAction(action);
  }

  private JobPlan add(Item.Builder item) {
    plan.addItems(item);
    decided.add(item.getJob());
    return this;
  }

  /** Returns it as the answer to a state. */
  @Internal
  public Plan answering(SchedulerState state) {
    Plan.Builder answer =
        plan.clone().setOrder(plan.getOrder() == 0 ? state.order() : plan.getOrder());
    List<String> spares = new ArrayList<>();
    for (Item item : defaults) {
      spares.addAll(item.getSparesList());
      if (!decided.contains(item.getJob()) && item.getQueues()) {
        answer.addItems(item.toBuilder().clearSpares().addAllSpares(spares));
        spares.clear();
      } else if (!decided.contains(item.getJob())) {
        answer.addItems(item);
      }
    }
    return answer.build();
  }
}
