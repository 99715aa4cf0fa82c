package dev.ordinal.experiment.plan;

import dev.ordinal.demo.engine.Strategies;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Plans the tasks of a job on a view, with the shipped {@link Planner}. Not thread-safe. */
public final class JobPlanner {
  private final ClusterView view;
  private final Rules rules;
  private final RandomGenerator random;

  /** Creates a planner. Equal seeds and equal calls give equal plans. */
  public JobPlanner(ClusterView view, DemoPolicy policy, RandomGenerator random) {
    this.view = view;
    this.rules = new Rules("job", List.of(), false, List.of(Strategies.of(policy, view.cluster())));
    this.random = random;
  }

  /**
   * Plans tasks. Each sees the preferred placements of the earlier ones. The view does not change.
   *
   * @param alternativesMax the most nodes that a task names, at least 1
   * @param together whether to plan no task if one fits nowhere
   * @param misfit gets each task that fits nowhere
   */
  public List<NodeChoice> plan(
      List<PendingTask> tasks,
      int alternativesMax,
      boolean together,
      Consumer<PendingTask> misfit) {
    Planner planner = new Planner(view.fleet(), random);
    List<NodeChoice> members = new ArrayList<>(tasks.size());
    for (PendingTask task : tasks) {
      Need need = Planning.need(task.request());
      List<Placement> places =
          Planning.place(planner, need, rules, alternativesMax).stream()
              .map(instance -> placement(task, need, instance))
              .toList();
      if (places.isEmpty()) {
        misfit.accept(task);
        if (together) {
          return List.of();
        }
      } else {
        members.add(new NodeChoice(task, places));
      }
    }
    return Collections.unmodifiableList(members);
  }

  private Placement placement(PendingTask task, Need need, Instance instance) {
    List<Integer> devices =
        instance.free().gpusFor(need.gpu()).stream().map(Integer::valueOf).toList();
    return new Placement(
        task, view.cluster().node(instance.id()).orElseThrow(), DeviceSet.of(devices));
  }
}
