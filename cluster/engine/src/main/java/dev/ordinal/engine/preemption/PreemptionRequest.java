package dev.ordinal.engine.preemption;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.engine.preemption.plan.PendingTasks;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.preemption.plan.SchedulerChoice;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.RecentFailures;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.WholeGang;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Asks for resources for equal tasks that fit nowhere.
 *
 * @param owner the name under which their items {@linkplain WorkItem#usingReservation use} the
 *     capacity
 * @param count all that the owner lacks, including those that have a reservation
 * @param together whether they start all or none
 * @param where {@link Where.On} names one instance for each task here
 * @param premise nothing is reserved once it is false. It should become false when one of the tasks
 *     starts
 */
public record PreemptionRequest(
    String owner,
    TaskTemplate template,
    int count,
    boolean together,
    Where where,
    Predicate<Catalog> premise)
    implements SchedulerChoice {
  public Shape shape() {
    return template.shape(where, together ? count : 1);
  }

  /** Returns its tasks as successors of suspended ones, which preempt nothing themselves. */
  public PendingTasks asSuccessor() {
    return pending(PreemptionOptions.NONE, PendingTasks.History.NONE);
  }

  PendingTasks pending(PreemptionOptions options, PendingTasks.History history) {
    List<String> instances = where instanceof Where.On(List<String> ids) ? ids : List.of();
    return new PendingTasks(
        owner,
        template.entitlement(),
        Needs.of(template.definition()),
        Where.rules(where, template.rules()),
        count,
        together,
        ImmutableMultiset.copyOf(instances),
        options,
        history,
        template.endMillis(new Moment(0)));
  }

  PendingTasks.History history(Catalog seen, Moment now) {
    String cluster = template.cluster();
    String group = template.rules().group();
    if (RecentFailures.keepsFailing(
        seen,
        new Touched.Name(cluster, group),
        template.definition().taskDefinitionArn(),
        template.entitlement().share(),
        now)) {
      return PendingTasks.History.FAILING;
    }
    return TaskIndex.hasPreempted(seen, cluster, group)
        ? PendingTasks.History.PREEMPTED
        : PendingTasks.History.NONE;
  }

  @Override
  public boolean accepts(Instance instance) {
    return !(where instanceof Where.Chosen(Choice choice, _))
        || choice instanceof WholeGang
        || choice.among(List.of(instance)).isPresent();
  }

  @Override
  public Optional<Function<List<Instance>, List<String>>> gangChoice() {
    if (!(where instanceof Where.Chosen(WholeGang choice, _))) {
      return Optional.empty();
    }
    Gang gang =
        new Gang(Needs.of(template.definition()), Where.rules(where, template.rules()), count);
    return Optional.of(cleared -> choice.places(gang.fitting(cleared), count));
  }
}
