package dev.ordinal.manager.attempt;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * How one attempt has ended. This is the only judgement of ends, for all schedulers.
 *
 * @param isSuccess whether the program has ended by itself, and all essential containers exited
 *     with 0
 * @param hasMachineFault whether the machine has failed under it, even after it was told to stop
 * @param description a clause for people
 */
public record AttemptEnd(
    EndCause cause, boolean isSuccess, boolean hasMachineFault, String description) {
  /** The end of a task whose row was deleted before its scheduler saw it. */
  public static final AttemptEnd UNKNOWN =
      new AttemptEnd(EndCause.PROGRAM, false, false, "it is not known how the task ended");

  /** Of the ends of a gang, the earlier causes explain the later ones. */
  private static final List<EndCause> EXPLAINING =
      List.of(
          EndCause.PREEMPTION, EndCause.MACHINE, EndCause.LIMIT, EndCause.PROGRAM, EndCause.PERSON);

  /** Judges a task that has stopped or is stopping. All its containers count as essential. */
  public static AttemptEnd of(Task task) {
    return of(task, _ -> Optional.empty());
  }

  /**
   * Judges a task that has stopped or is stopping.
   *
   * @param definitions finds a definition by its ARN, which says what is essential
   */
  public static AttemptEnd of(Task task, Function<String, Optional<TaskDefinition>> definitions) {
    Task.Progress progress = task.progress();
    String reason = Objects.requireNonNullElse(progress.stoppedReason(), "no reason is known");
    List<Container> essential = essential(task, definitions);
    Optional<Container> struck =
        essential.stream().filter(each -> MachineFault.in(each.reason()).isPresent()).findFirst();
    boolean hasFault = struck.isPresent() || isLost(reason) || isRefusedForMachine(task);
    EndCause cause = cause(progress, reason, hasFault);
    if (cause != EndCause.PROGRAM) {
      String why =
          struck.filter(_ -> cause == EndCause.MACHINE).map(Container::reason).orElse(reason);
      return new AttemptEnd(cause, false, hasFault, why);
    }
    List<Container> failed =
        essential.stream().filter(each -> !Objects.equals(each.exitCode(), 0)).toList();
    return new AttemptEnd(
        cause,
        progress.hasEndedByItself() && failed.isEmpty(),
        false,
        failed.stream()
            .filter(each -> each.exitCode() != null)
            .map(each -> "%s ended with %d".formatted(each.name(), each.exitCode()))
            .findFirst()
            .orElse(reason));
  }

  private static EndCause cause(Task.Progress progress, String reason, boolean hasFault) {
    if (progress.wasPreempted()) {
      return EndCause.PREEMPTION;
    } else if (reason.startsWith(Task.OVER_LIMIT)) {
      // A task on a dead machine only seems to run on.
      return hasFault ? EndCause.MACHINE : EndCause.LIMIT;
    } else if (isLost(reason) || (hasFault && progress.hasEndedByItself())) {
      return EndCause.MACHINE;
    }
    return progress.hasEndedByItself()
            || progress.hasFailedChecks()
            || progress.stopCode() == Task.StopCode.TASK_FAILED_TO_START
        ? EndCause.PROGRAM
        : EndCause.PERSON;
  }

  /** Returns whether a stop with this reason would not count as one by a person. */
  public static boolean isReserved(String reason) {
    return Preemptor.in(reason).isPresent() || reason.startsWith(Task.OVER_LIMIT) || isLost(reason);
  }

  private static boolean isLost(String reason) {
    return reason.startsWith(Task.CUT_OFF)
        || reason.equals(Task.DEREGISTERED)
        || reason.equals(ReportReading.LOST);
  }

  /** An essential container never starts if the machine fails a container that it depends on. */
  private static boolean isRefusedForMachine(Task task) {
    return task.progress().startedAt() == null && !MachineFault.of(task).isEmpty();
  }

  private static List<Container> essential(
      Task task, Function<String, Optional<TaskDefinition>> definitions) {
    List<Container> all = task.progress().containers();
    if (all.size() == 1) {
      return all;
    }
    List<String> optional =
        definitions.apply(task.taskDefinitionArn()).stream()
            .flatMap(each -> each.containerDefinitions().stream())
            .filter(each -> !each.isEssential())
            .map(ContainerDefinition::name)
            .toList();
    return all.stream().filter(each -> !optional.contains(each.name())).toList();
  }

  /**
   * Judges tasks that have started together, once all have stopped. They succeed only together. If
   * one was preempted or lost its machine, the failures of the others follow from that.
   */
  public static AttemptEnd ofGang(List<AttemptEnd> ends) {
    return ends.stream()
        .filter(each -> !each.isSuccess)
        .map(each -> ends.size() > 1 ? each.inGang() : each)
        .min(Comparator.comparingInt(each -> EXPLAINING.indexOf(each.cause)))
        .orElseGet(ends::getFirst);
  }

  private AttemptEnd inGang() {
    return hasMachineFault && cause == EndCause.PERSON
        ? new AttemptEnd(EndCause.MACHINE, false, true, "one of its machines has failed")
        : this;
  }

  /** Whether the work itself is not to blame, so that it runs again without using up a retry. */
  public boolean isInterruption() {
    return cause == EndCause.MACHINE || cause == EndCause.PREEMPTION;
  }

  /** Whether its own scheduler has stopped it, to run it again later. */
  boolean isSuspension() {
    return cause == EndCause.PREEMPTION
        && Preemptor.in(description).filter(Preemptor::isSuspension).isPresent();
  }

  /** Whether the task has stopped, although neither a person nor a scheduler wanted it gone. */
  public static boolean hasEndedUnasked(Task task) {
    Task.Progress progress = task.progress();
    return progress.hasEndedByItself() || (progress.isStopped() && progress.hasFailedChecks());
  }
}
