package dev.ordinal.testkit.sweep;

import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks the invariants W4 to W6, which hold only after some time. The journal does not show what
 * waits, so the caller states the demand, and chooses the moment.
 *
 * @param order the order ID of the state
 * @param tasks all of one cluster, including those that have stopped
 */
public record LivenessAudit(long order, List<Task> tasks) {
  public LivenessAudit {
    tasks = List.copyOf(tasks);
  }

  /** W4: no task was preempted after {@code since}. */
  public List<RuleViolation> checkStable(Moment since) {
    List<RuleViolation> found = new ArrayList<>();
    for (Task task : tasks) {
      Moment told = task.progress().times().stoppingAt();
      if (Preemptor.hasDisplaced(task) && told != null && told.millis() > since.millis()) {
        found.add(
            new RuleViolation(
                order,
                RuleViolation.Kind.STABLE,
                "task %s of %s: %s"
                    .formatted(
                        task.id(), task.group(), String.valueOf(task.progress().stoppedReason()))));
      }
    }
    return found;
  }

  /**
   * W5: the guarantee has no capacity for another task of the share.
   *
   * @param waiting the size of a task of the share that waits, and that borrowed capacity could
   *     hold
   * @param size gives what a running task uses
   */
  public List<RuleViolation> checkGuarantee(
      String share, Resources guarantee, Resources waiting, Function<Task, Resources> size) {
    List<RuleViolation> found = new ArrayList<>();
    Resources used =
        tasks.stream()
            .filter(task -> !task.progress().isToStop() && task.entitlement().share().equals(share))
            .map(size)
            .reduce(Resources.NONE, Resources::plus);
    List<Resources.Kind> guaranteed =
        Stream.of(Resources.Kind.values())
            .filter(kind -> guarantee.get(kind) > 0 && waiting.get(kind) > 0)
            .toList();
    if (!guaranteed.isEmpty()
        && guaranteed.stream()
            .allMatch(kind -> used.get(kind) + waiting.get(kind) <= guarantee.get(kind))) {
      found.add(
          new RuleViolation(
              order,
              RuleViolation.Kind.GUARANTEE,
              "the share %s uses %s of the guaranteed %s, and waits for %s"
                  .formatted(share, used, guarantee, waiting)));
    }
    return found;
  }

  /** W6: the gang with this group has started. */
  public List<RuleViolation> checkStarted(String gang) {
    List<RuleViolation> found = new ArrayList<>();
    if (tasks.stream().noneMatch(task -> task.group().equals(gang))) {
      found.add(
          new RuleViolation(
              order,
              RuleViolation.Kind.STARVED,
              "%s has not started, but %s other tasks have".formatted(gang, tasks.size())));
    }
    return found;
  }
}
