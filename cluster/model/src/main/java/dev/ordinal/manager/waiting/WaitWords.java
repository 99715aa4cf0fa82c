package dev.ordinal.manager.waiting;

import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.ImageNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Says why something waits, for commands, events and the console. The text quotes users' names, so
 * escape it before you show it.
 */
public final class WaitWords {

  private static final int GPU_DIGITS = 3;
  private static final String QUARANTINE = "tasks have failed to start, so it is in quarantine";
  private static final String NEEDS_CONTAINERS =
      "The work of a team may not run as a plain process. Add an instance with Docker that suits"
          + " it, or ask an administrator for the right --use-host for the whole team.";

  private WaitWords() {}

  /** Says when waiting work starts if the tasks in its way run to their time limits. */
  public static String estimate(Moment start) {
    return "By the time limits, it starts at %s or sooner."
        .formatted(Instant.ofEpochSecond(Math.ceilDiv(start.millis(), 1_000)));
  }

  /** The {@linkplain #sentences sentences} in one line. */
  public static String line(WaitReason reason) {
    return String.join(" ", sentences(reason));
  }

  /** The first sentence can stand alone. The others give details. */
  public static List<String> sentences(WaitReason reason) {
    return switch (reason) {
      case WaitReason.NoPlace none -> noPlace(none);
      case WaitReason.NeverFits(WaitReason.NoPlace whenEmpty) -> neverFits(whenEmpty);
      case WaitReason.Behind(String job) ->
          List.of("It waits behind %s.".formatted(job.contains(":") ? job : "job " + job));
      case WaitReason.Stopping(int tasks) ->
          List.of("It waits for %s to stop.".formatted(count(tasks, "task")));
      case WaitReason.AtCeiling(String share, Resources.Kind resource, long ceiling) ->
          List.of(
              "Share %s would exceed its ceiling of %s."
                  .formatted(share, resource.withUnit(ceiling)),
              "Ask for less, stop other tasks, or raise it with 'ordinal cluster quota'.");
      case WaitReason.Paused(String scheduler) ->
          List.of(
              "Scheduler %s is paused.".formatted(scheduler),
              "Resume it with 'ordinal cluster resume %s'.".formatted(scheduler));
      case WaitReason.Failing _ ->
          List.of("Its tasks keep ending, so new ones start after a pause.");
      case WaitReason.DeploymentLimits _ ->
          List.of(
              "The limits of the deployment let no task start or stop.",
              "Lower minimumHealthyPercent or raise maximumPercent.");
      case WaitReason.Protected _ -> List.of("The tasks that should stop are protected.");
      case WaitReason.NoAddress(String attribute) ->
          List.of(
              "A task cannot become a target.",
              "Its instance needs the attribute %s, its IP address.".formatted(attribute));
      case WaitReason.Invalid(String problem) when StorageWait.of(reason).isPresent() ->
          List.of(problem);
      case WaitReason.Invalid(String problem) ->
          List.of("It cannot start: " + problem + (problem.endsWith(".") ? "" : "."));
    };
  }

  private static List<String> noPlace(WaitReason.NoPlace none) {
    List<String> sentences = new ArrayList<>();
    none.rejections().forEach(each -> sentences.add(on(each.instances(), clause(each))));
    if (none.reserved() > 0) {
      sentences.add(on(none.reserved(), "the room is reserved for other tasks"));
    }
    if (none.declined() > 0) {
      sentences.add(on(none.declined(), "the task fits, but the scheduler did not choose it"));
    }
    if (sentences.isEmpty()) {
      return List.of("The cluster has no container instances. Add one with 'ordinal agent'.");
    }
    sentences.addFirst(
        none.wanted() > 1
            ? "There is room for %d of %d tasks that must start together."
                .formatted(none.placeable(), none.wanted())
            : "No instance can take another task.");
    if (hasOnlyPlainProcesses(none)) {
      sentences.add(NEEDS_CONTAINERS);
    }
    return Collections.unmodifiableList(sentences);
  }

  private static List<String> neverFits(WaitReason.NoPlace none) {
    List<String> sentences = new ArrayList<>();
    sentences.add("It does not fit this cluster, even if nothing else runs.");
    if (none.placeable() > 0) {
      sentences.add(
          "The empty cluster has room for %d of %d tasks that must start together."
              .formatted(none.placeable(), none.wanted()));
    }
    none.rejections().forEach(each -> sentences.add(on(each.instances(), clause(each))));
    sentences.add(
        hasOnlyPlainProcesses(none)
            ? NEEDS_CONTAINERS
            : "Ask for less, or add instances that suit it.");
    return sentences;
  }

  private static boolean hasOnlyPlainProcesses(WaitReason.NoPlace none) {
    return none.placeable() == 0
        && none.reserved() == 0
        && none.declined() == 0
        && !none.rejections().isEmpty()
        && none.rejections().stream().allMatch(each -> each.names().contains(Instance.CONTAINERS));
  }

  private static String on(int instances, String clause) {
    return "On %s, %s.".formatted(count(instances, "instance"), clause);
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** The obstacle in a few words, in lower case. */
  public static String label(Obstacle obstacle) {
    return switch (obstacle) {
      case INACTIVE -> "the status is DRAINING";
      case AGENT -> "the agent is not connected";
      case ATTRIBUTE -> "an attribute is missing";
      case CPU -> "too little CPU is free";
      case MEMORY -> "too little memory is free";
      case GPU -> "too few GPUs are free";
      case PORTS -> "a host port is in use";
      case MEMBER_OF -> "a placement constraint does not hold";
      case DISTINCT_INSTANCE -> "a task of the group is there already (distinctInstance)";
    };
  }

  /** The {@linkplain #label label} with its amounts or names. */
  public static String clause(Rejection rejection) {
    if (rejection.obstacle() == Obstacle.INACTIVE && !rejection.names().isEmpty()) {
      return rejection.names().size() == rejection.instances()
          ? QUARANTINE
          : label(Obstacle.INACTIVE) + ", or " + QUARANTINE;
    }
    long needed = rejection.needed();
    long free = rejection.freeMax();
    String detail =
        switch (rejection.obstacle()) {
          case CPU -> "the task needs %d units, and at most %d are free".formatted(needed, free);
          case MEMORY ->
              "the task needs %d MiB, and at most %d MiB are free".formatted(needed, free);
          case GPU -> gpuShortage(needed, free);
          case ATTRIBUTE ->
              String.join(", ", rejection.names().stream().map(WaitWords::attribute).toList());
          case PORTS -> String.join(", ", rejection.names());
          case MEMBER_OF -> String.join("; ", rejection.names());
          case INACTIVE, AGENT, DISTINCT_INSTANCE -> "";
        };
    return label(rejection.obstacle()) + (detail.isEmpty() ? "" : ": " + detail);
  }

  /** The name of a missing attribute, with its meaning if the user cannot set it. */
  public static String attribute(String name) {
    if (name.equals(ImageNeed.RUNS_IMAGES)) {
      return name
          + " (the task needs its image, so it needs an agent with --docker;"
          + " a command for the host takes the image 'none')";
    } else if (name.equals(ImageNeed.RUNS_PROCESSES)) {
      return name + " (the image 'none' needs an agent with --processes)";
    } else if (name.equals(Capabilities.SANDBOX)) {
      return name + " (the task's share has a sandbox, which needs a current agent with --docker)";
    } else if (name.startsWith(Capabilities.runtime(""))) {
      return name + " (the sandbox of the task's share needs this runtime of Docker)";
    } else if (name.equals(Capabilities.TASK_ROLE)) {
      return name + " (the task has a role, which needs a current agent of Ordinal)";
    } else if (name.startsWith(Instance.FILE_SYSTEM) && !name.contains("=")) {
      return "%s (the file system %s has no source; give it one with 'ordinal cluster file-system')"
          .formatted(name, name.substring(Instance.FILE_SYSTEM.length()));
    }
    return name;
  }

  private static String gpuShortage(long needed, long free) {
    return needed < Gpu.WHOLE
        ? "the task needs %s of one GPU, and at most %s of one is free"
            .formatted(gpus(needed), gpus(free))
        : "the task needs %s, and at most %d are unused".formatted(gpus(needed), free / Gpu.WHOLE);
  }

  private static String gpus(long milli) {
    return BigDecimal.valueOf(milli, GPU_DIGITS).stripTrailingZeros().toPlainString();
  }

  /** Says that waiting does not help; empty if the task would fit on the empty instance. */
  public static Optional<String> tooLarge(Need need, ContainerInstance instance) {
    long cpu = instance.registered(Resource.CPU);
    long memory = instance.registered(Resource.MEMORY);
    if (need.cpu() <= cpu && need.memory() <= memory) {
      return Optional.empty();
    }
    String text =
        "the task needs %d CPU units and %d MiB, the instance has %d CPU units and %d MiB in all"
            .formatted(need.cpu(), need.memory(), cpu, memory);
    if (instance.has(Capabilities.CLOUD_UP)) {
      text +=
          "; start 'ordinal cloud up' with"
              + (need.cpu() > cpu ? " --instance-cpu " + need.cpu() : "")
              + (need.memory() > memory ? " --instance-memory " + need.memory() : "");
    }
    return Optional.of(text);
  }
}
