package dev.ordinal.manager.diagnosis;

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
    /** The settings of a service keep its scheduler from going on. */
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

  static Diagnosis of(Cause cause, String... sentences) {
    return new Diagnosis(cause, List.of(sentences), null);
  }

  /** Adds the sentences of a less important finding, and its output if there is none yet. */
  Diagnosis and(Diagnosis other) {
    return new Diagnosis(
        cause,
        Stream.concat(sentences.stream(), other.sentences.stream()).toList(),
        output == null ? other.output : output);
  }

  /** The same, introduced by {@code sentence}. */
  Diagnosis after(String sentence) {
    return of(cause, sentence).and(this);
  }
}
