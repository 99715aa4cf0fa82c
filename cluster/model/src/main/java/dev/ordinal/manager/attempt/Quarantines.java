package dev.ordinal.manager.attempt;

import com.google.common.base.Ascii;
import dev.ordinal.common.Backoff;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Quarantine.Phase;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an instance or a GPU is taken out of use, and when it is tried again. Only failures
 * count that the agent has found to be the machine's fault, so a bad image counts for nothing.
 */
public final class Quarantines {
  /** This much different work must fail in a row. */
  private static final int WORK_MIN = 3;

  private static final Duration SUSPICION = Duration.ofMinutes(30);
  private static final Duration OUT_MIN = Duration.ofSeconds(30);
  private static final Duration OUT_MAX = Duration.ofMinutes(30);

  /** A trial ends even without a task, because a gang may need the instance for several. */
  private static final Duration TRIAL = Duration.ofMinutes(1);

  private static final int REASON_MAX = 300;
  private static final Pattern REGISTRY = Pattern.compile("[^/.:]{1,255}[.:][^/]{1,255}/");

  private Quarantines() {}

  /** Supplies recent tasks of the other instances of a cluster. */
  public interface Peers {
    Stream<Task> tasks();
  }

  /** Returns whether this step of a task can say anything about its instance. */
  public static boolean isEvidence(Task.Progress before, Task.Progress after) {
    boolean isStart =
        before.startedAt() == null && (after.startedAt() != null || after.hasEndedByItself());
    return !before.isStopped() && (isStart || hasEndedOnBrokenGpu(after));
  }

  /** Returns whether a task has stopped, and its agent blames a GPU. */
  public static boolean hasEndedOnBrokenGpu(Task.Progress progress) {
    return progress.isStopped()
        && progress.containers().stream()
            .flatMap(each -> MachineFault.in(each.reason()).stream())
            .anyMatch(fault -> fault.kind() == MachineFault.Kind.GPUS);
  }

  /**
   * Returns the quarantines of an instance after its agent has said which GPUs are broken.
   *
   * @param faults the reasons, by ID
   */
  public static List<Quarantine> afterCheck(
      List<Quarantine> known, List<String> gpus, Map<String, String> faults) {
    List<Quarantine> found = new ArrayList<>();
    for (String gpu : gpus) {
      String reason = faults.get(gpu);
      if (reason != null) {
        found.add(Quarantine.untilRecovery(gpu, Ascii.truncate(reason, REASON_MAX, "...")));
      }
    }
    Stream<Quarantine> others =
        known.stream()
            .filter(each -> !each.awaitsRecovery())
            .filter(each -> found.stream().noneMatch(it -> Objects.equals(it.gpu(), each.gpu())));
    return Stream.concat(found.stream(), others).toList();
  }

  /**
   * Returns the quarantines of an instance after a task has started there, or has failed.
   *
   * @param peers is asked only about a failure that the agent could not confirm
   */
  public static List<Quarantine> after(List<Quarantine> known, Task task, Peers peers, Moment now) {
    boolean isFailedStart = task.progress().stopCode() == Task.StopCode.TASK_FAILED_TO_START;
    if (!isFailedStart && !hasEndedOnBrokenGpu(task.progress())) {
      return known.stream().filter(each -> !isClearedBy(each, task)).toList();
    }
    List<Quarantine> all = new ArrayList<>(known);
    for (Container container : task.progress().containers()) {
      MachineFault.in(container.reason())
          .filter(fault -> isFailedStart || fault.kind() == MachineFault.Kind.GPUS)
          .ifPresent(fault ->
              failures(fault, task, container, peers).forEach(each -> count(all, each, now)));
    }
    return List.copyOf(all);
  }

  /** Returns whether a task had started before an instance with these quarantines came to fail. */
  public static boolean startedBeforeSuspicion(Task task, List<Quarantine> known) {
    Moment started = task.progress().startedAt();
    return started != null
        && known.stream()
            .filter(each -> each.gpu() == null && each.phase() == Phase.SUSPECTED)
            .noneMatch(each -> later(started, SUSPICION).millis() >= each.until().millis());
  }

  /** A task that was placed before the quarantine began does not end it. */
  private static boolean isClearedBy(Quarantine quarantine, Task started) {
    return quarantine.phase() != Phase.OUT_OF_USE
        && (quarantine.gpu() == null || started.gpuIds().contains(quarantine.gpu()));
  }

  /**
   * One failed start.
   *
   * @param work tells it from the failures of other work
   * @param isConfirmed whether a trivial container has failed there too, or other instances start
   *     such work
   */
  private record Failure(@Nullable String gpu, String work, boolean isConfirmed, String reason) {}

  /**
   * Returns the failures that a fault stands for. Each confirmed one counts. The others may lie in
   * the work itself, so a family or a registry counts only once.
   */
  private static List<Failure> failures(
      MachineFault fault, Task task, Container container, Peers peers) {
    String why = Ascii.truncate(String.valueOf(container.reason()), REASON_MAX, "...");
    Failure confirmed = new Failure(null, task.id(), true, why);
    return switch (fault.kind()) {
      case INSTANCE -> List.of(confirmed);
      case GPUS ->
          fault.gpus().stream()
              .filter(task.gpuIds()::contains)
              .map(gpu -> new Failure(gpu, task.id(), true, why))
              .toList();
      case MISMATCH ->
          List.of(
              startsElsewhere(
                      peers
                          .tasks()
                          .filter(
                              other -> other.taskDefinitionArn().equals(task.taskDefinitionArn())))
                  ? confirmed
                  : new Failure(
                      null, task.taskDefinitionArn().replaceFirst(":\\d+$", ""), false, why));
      case REGISTRY ->
          List.of(
              startsElsewhere(peers.tasks().filter(other -> uses(other, registry(container))))
                  ? confirmed
                  : new Failure(null, registry(container), false, why));
    };
  }

  /** Returns whether most instances have started the last of these tasks that they tried. */
  private static boolean startsElsewhere(Stream<Task> alike) {
    Collection<Task> lastOfEach =
        alike
            .filter(task -> task.progress().startedAt() != null || !MachineFault.of(task).isEmpty())
            .collect(
                Collectors.toMap(
                    Task::instanceId,
                    task -> task,
                    BinaryOperator.maxBy(
                        Comparator.comparingLong(task -> task.createdAt().millis()))))
            .values();
    return 2 * lastOfEach.stream().filter(task -> task.progress().startedAt() != null).count()
        > lastOfEach.size();
  }

  private static boolean uses(Task task, String registry) {
    return task.progress().containers().stream()
        .map(Quarantines::registry)
        .anyMatch(registry::equals);
  }

  /**
   * Names the registry of an image. The first part of an image's name is a host if it has a dot or
   * a port.
   */
  private static String registry(Container container) {
    Matcher host = REGISTRY.matcher(String.valueOf(container.spec().image()));
    return "registry " + (host.lookingAt() ? host.group() : "");
  }

  private static void count(List<Quarantine> all, Failure failure, Moment now) {
    Quarantine before =
        all.stream()
            .filter(each -> Objects.equals(each.gpu(), failure.gpu))
            .findFirst()
            .orElseGet(() -> new Quarantine(failure.gpu, Phase.SUSPECTED, now, 0, List.of(), ""));
    if (before.phase() == Phase.OUT_OF_USE || before.failedWork().contains(failure.work)) {
      return;
    }
    List<String> work =
        Stream.concat(before.failedWork().stream(), Stream.of(failure.work)).toList();
    all.remove(before);
    // An agent blames a GPU only after it has checked it.
    if (failure.gpu != null
        || work.size() >= WORK_MIN
        || (failure.isConfirmed && before.rounds() > 0)) {
      int rounds = before.rounds() + 1;
      Moment until = later(now, Backoff.ceiling(OUT_MIN, OUT_MAX, rounds));
      all.add(
          new Quarantine(failure.gpu, Phase.OUT_OF_USE, until, rounds, List.of(), failure.reason));
    } else {
      all.add(
          new Quarantine(
              failure.gpu,
              Phase.SUSPECTED,
              later(now, SUSPICION),
              before.rounds(),
              work,
              failure.reason));
    }
  }

  /** Returns the quarantines after the phases that end by {@code now}. */
  public static List<Quarantine> at(List<Quarantine> known, Moment now) {
    return known.stream()
        .flatMap(each ->
            each.until().millis() > now.millis() ? Stream.of(each) : next(each, now).stream())
        .toList();
  }

  /** One failure is enough after a trial that no task has come to. */
  private static Optional<Quarantine> next(Quarantine ended, Moment now) {
    return switch (ended.phase()) {
      case SUSPECTED -> Optional.empty();
      case OUT_OF_USE -> Optional.of(in(Phase.ON_TRIAL, later(now, TRIAL), ended));
      case ON_TRIAL -> Optional.of(in(Phase.SUSPECTED, later(now, SUSPICION), ended));
    };
  }

  private static Quarantine in(Phase phase, Moment until, Quarantine before) {
    return new Quarantine(before.gpu(), phase, until, before.rounds(), List.of(), before.reason());
  }

  private static Moment later(Moment now, Duration time) {
    return new Moment(now.millis() + time.toMillis());
  }
}
