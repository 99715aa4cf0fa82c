package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Obstacle;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a service or task.
 *
 * @param cause the most important finding
 * @param sentences they quote users' text, so escape them before you show them
 * @param output whose last lines help to understand it; null: nobody's
 */
public record Diagnosis(Cause cause, List<String> sentences, @Nullable Output output) {
  /** The operation of a manager that returns this. */
  public static final String OPERATION = "GetDiagnosis";

  public Diagnosis {
    sentences = List.copyOf(sentences);
  }

  /** A container, by its cluster, the ID of its task and its name. */
  public record Output(String cluster, String task, String container) {}

  /** The kinds of findings. */
  public enum Cause {
    OK,
    STARTING,
    DEPLOYING,
    SCALING,
    /** A task ended with exit code 0, or was told to stop. */
    STOPPED,
    DELETED,
    CRASHED,
    OUT_OF_MEMORY,
    NO_IMAGE,
    NO_SECRET,
    CANNOT_START,
    UNHEALTHY,
    /** A task has been pending for unusually long. */
    SLOW_START,
    NO_ROOM,
    CONSTRAINTS,
    NO_INSTANCES,
    LOST_AGENT,
    ROLLED_BACK,
    DEPLOYMENT_FAILED,
    /** The settings of a service, a ceiling or a pause keep a scheduler from going on. */
    BLOCKED,
    NO_SCHEDULER;

    /** Whether somebody should act. */
    public boolean isProblem() {
      return !EnumSet.of(OK, STARTING, DEPLOYING, SCALING, STOPPED, DELETED).contains(this);
    }

    /** For a table: {@code out of memory}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** The diagnosis of something that waits. */
  public static Diagnosis of(WaitReason reason) {
    Cause cause =
        switch (reason) {
          case WaitReason.NoPlace none -> cause(none);
          case WaitReason.Behind _, WaitReason.Stopping _ -> Cause.NO_ROOM;
          case WaitReason.Failing _ -> Cause.CRASHED;
          case WaitReason.Invalid _ ->
              StorageWait.of(reason)
                  .map(each -> each == StorageWait.DATA ? Cause.BLOCKED : Cause.UNHEALTHY)
                  .orElse(Cause.CANNOT_START);
          case WaitReason.NeverFits _ -> Cause.CANNOT_START;
          case WaitReason.DeploymentLimits _,
              WaitReason.Protected _,
              WaitReason.NoAddress _,
              WaitReason.AtCeiling _,
              WaitReason.Paused _ ->
              Cause.BLOCKED;
        };
    return new Diagnosis(cause, WaitWords.sentences(reason), null);
  }

  private static Cause cause(WaitReason.NoPlace none) {
    if (none.declined() > 0) {
      return Cause.CONSTRAINTS;
    } else if (none.reserved() > 0) {
      return Cause.NO_ROOM;
    }
    return none.rejections().stream()
        .map(each -> cause(each.obstacle()))
        .min(Comparator.naturalOrder())
        .orElse(Cause.NO_INSTANCES);
  }

  private static Cause cause(Obstacle obstacle) {
    return switch (obstacle) {
      case CPU, MEMORY, PORTS, GPU -> Cause.NO_ROOM;
      case ATTRIBUTE, MEMBER_OF, DISTINCT_INSTANCE -> Cause.CONSTRAINTS;
      case INACTIVE -> Cause.NO_INSTANCES;
      case AGENT -> Cause.LOST_AGENT;
    };
  }

  public static Diagnosis of(Cause cause, String... sentences) {
    return new Diagnosis(cause, List.of(sentences), null);
  }

  /** Adds the sentences of a less important finding, and its output if there is none yet. */
  public Diagnosis and(Diagnosis other) {
    return new Diagnosis(
        cause,
        Stream.concat(sentences.stream(), other.sentences.stream()).toList(),
        output == null ? other.output : output);
  }

  /** Adds findings about the surroundings, and takes back the claim that nothing is wrong. */
  public Diagnosis despite(List<String> findings) {
    Stream<String> kept = sentences.stream().filter(each -> !each.startsWith("Nothing is wrong"));
    return new Diagnosis(cause, Stream.concat(kept, findings.stream()).toList(), output);
  }

  /** The same, introduced by {@code sentence}. */
  public Diagnosis after(String sentence) {
    return of(cause, sentence).and(this);
  }
}
