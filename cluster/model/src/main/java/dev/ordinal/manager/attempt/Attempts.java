package dev.ordinal.manager.attempt;

import dev.ordinal.common.Backoff;
import java.time.Duration;

/**
 * Counts the attempts of a task or gang that did not succeed, and decides what follows the next.
 *
 * @param failures those that have used up a retry
 * @param faults those that a machine has ended
 * @param preemptions those that had to give way, without the suspensions by its own scheduler
 */
public record Attempts(int failures, int faults, int preemptions) {
  public static final Attempts NONE = new Attempts(0, 0, 0);

  /** With the pauses between them, this many faults take eight hours or more. */
  public static final int FAULTS_MAX = 100;

  /** Preemptions never fail work. After this many, it pauses, so that a loop of them is slow. */
  static final int PREEMPTIONS_WITHOUT_PAUSE = 100;

  private static final Duration PREEMPTION_PAUSE = Duration.ofSeconds(10);

  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

  /** What follows an attempt. */
  public sealed interface Verdict {}

  /** The work is done. */
  public record Succeeded() implements Verdict {}

  /** The work waits for {@code pause}, and then for capacity. */
  public record Retry(Attempts attempts, Duration pause) implements Verdict {}

  /**
   * The work gets no further attempt.
   *
   * @param reason continues a sentence about the task
   */
  public record Failed(Attempts attempts, String reason) implements Verdict {}

  public int total() {
    return failures + faults + preemptions;
  }

  /**
   * Decides what follows an attempt that has ended like this.
   *
   * @param retries how many failures the work may have
   */
  public Verdict after(AttemptEnd end, int retries) {
    if (end.isSuccess()) {
      return new Succeeded();
    } else if (end.isSuspension()) {
      return new Retry(this, Duration.ZERO);
    }
    return switch (end.cause()) {
      case PROGRAM, PERSON, LIMIT -> {
        Attempts next = new Attempts(failures + 1, faults, preemptions);
        yield failures < retries
            ? new Retry(next, pause(next.failures))
            : next.failed("failed", next.failures, end);
      }
      case MACHINE -> {
        Attempts next = new Attempts(failures, faults + 1, preemptions);
        yield next.faults < FAULTS_MAX
            ? new Retry(next, pause(next.faults))
            : next.failed("met a fault of its machine", next.faults, end);
      }
      case PREEMPTION -> {
        Attempts next = new Attempts(failures, faults, preemptions + 1);
        yield new Retry(
            next, preemptions < PREEMPTIONS_WITHOUT_PAUSE ? Duration.ZERO : PREEMPTION_PAUSE);
      }
    };
  }

  private static Duration pause(int count) {
    return Backoff.ceiling(PAUSE_MIN, PAUSE_MAX, count);
  }

  private Failed failed(String what, int times, AttemptEnd last) {
    return new Failed(
        this, "%s %d times, most recently: %s".formatted(what, times, last.description()));
  }
}
