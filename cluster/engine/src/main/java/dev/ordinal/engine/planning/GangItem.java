package dev.ordinal.engine.planning;

import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.GangPlanner;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The equal tasks of an item whose places depend on each other. They get no alternatives, which
 * could scatter them.
 */
record GangItem(List<NewTask> tasks, Gang gang) {
  /** Returns null if the tasks can be placed one by one. */
  static @Nullable GangItem of(WorkItem item, Function<TaskTemplate, Need> needs) {
    if (item.tasks().isEmpty()) {
      return null;
    }
    NewTask first = item.tasks().getFirst();
    Rules rules = Where.rules(first.where(), first.template().rules());
    return rules.sameAttribute() != null
            || (first.where() instanceof Where.Chosen chosen && chosen.isForGang())
        ? new GangItem(
            item.tasks(), new Gang(needs.apply(first.template()), rules, item.tasks().size()))
        : null;
  }

  String definition() {
    return tasks.getFirst().template().definition().taskDefinitionArn();
  }

  /** Returns the instance ID of each task, or none. */
  List<String> places(GangPlanner planner) {
    return switch (tasks.getFirst().where()) {
      case Where.Best() -> planner.place(gang);
      case Where.Chosen(Choice choice, _) -> planner.place(gang, choice);
      case Where.On(List<String> ids) ->
          throw new IllegalArgumentException(
              "tasks that need the same %s cannot be bound to %s; use Where.Planned"
                  .formatted(gang.rules().sameAttribute(), ids));
      case Where.Planned(_, boolean isFixed) -> {
        List<String> planned =
            tasks.stream().map(task -> ((Where.Planned) task.where()).instance()).toList();
        if (gang.fitsOn(planned, planner.fleet())) {
          yield planned;
        }
        yield isFixed ? List.of() : planner.place(gang);
      }
    };
  }

  NoPlace whyNot(Fleet fleet) {
    return new NoPlace(
        tasks.getFirst(),
        gang.need(),
        fleet.instances(),
        WaitReason.NoPlace.of(fleet.instances(), gang));
  }
}
