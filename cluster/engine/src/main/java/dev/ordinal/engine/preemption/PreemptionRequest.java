package dev.ordinal.engine.preemption;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.engine.preemption.plan.PendingTasks;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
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
 * @param owner the name under which their items {@linkplain WorkItem#usingReservation use} the room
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
    Predicate<Catalog> premise) {
  PendingTasks pending(PreemptionOptions options) {
    List<String> instances = where instanceof Where.On(List<String> ids) ? ids : List.of();
    return new PendingTasks(
        owner,
        template.entitlement(),
        Needs.of(template.definition()),
        where.applyTo(template.rules()),
        count,
        together,
        ImmutableMultiset.copyOf(instances),
        options);
  }

  /** Returns whether the scheduler would take an instance where a task fits. */
  boolean accepts(Instance instance) {
    return !(where instanceof Where.Chosen(Choice choice, _))
        || choice instanceof WholeGang
        || choice.among(List.of(instance)).isPresent();
  }

  /**
   * Returns the scheduler's choice for the whole gang, if it has one. The function gets instances
   * as they would be without the tasks that leave. It returns the instance ID of each task, or none
   * if the scheduler would not start the gang there.
   */
  Optional<Function<List<Instance>, List<String>>> gangChoice() {
    if (!(where instanceof Where.Chosen(WholeGang choice, _))) {
      return Optional.empty();
    }
    Gang gang = new Gang(Needs.of(template.definition()), where.applyTo(template.rules()), count);
    return Optional.of(cleared -> choice.places(gang.fitting(cleared), count));
  }
}
