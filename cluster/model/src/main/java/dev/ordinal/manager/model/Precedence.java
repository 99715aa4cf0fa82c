package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;

/** The scale that decides which task gets capacity in a full cluster. The higher number wins. */
@Internal
public final class Precedence {
  public static final int MIN = 0;

  /** The default of jobs. */
  public static final int JOB = 100;

  /** The default of {@code RunTask}, {@code StartTask} and wishes. */
  public static final int TASK = 200;

  /** The default of replica services. */
  public static final int SERVICE = 300;

  /** The default of daemons. */
  public static final int DAEMON = 400;

  public static final int MAX = 1_000;

  private Precedence() {}

  /**
   * Reads a number, or one of {@code job}, {@code task}, {@code service} and {@code daemon}.
   *
   * @throws IllegalArgumentException if it is not on the scale
   */
  public static int parse(String text) {
    return switch (text) {
      case "job" -> JOB;
      case "task" -> TASK;
      case "service" -> SERVICE;
      case "daemon" -> DAEMON;
      case String number when number.matches("[0-9]{1,9}") -> checked(Integer.parseInt(number));
      default -> throw invalid(text);
    };
  }

  /** Returns its argument, or throws {@link IllegalArgumentException} if it is not on the scale. */
  public static int checked(int precedence) {
    if (precedence < MIN || precedence > MAX) {
      throw invalid(Integer.toString(precedence));
    }
    return precedence;
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "a precedence is %d to %d, or job, task, service or daemon, not '%s'"
            .formatted(MIN, MAX, text));
  }
}
