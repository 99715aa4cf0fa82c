package dev.ordinal.node.verb;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.time.Instant;

/** Repeats a step of a verb, and prints its progress. */
final class Waiting {
  private static final Duration PAUSE = Duration.ofMillis(500);

  interface Step {
    Messages.Progress run() throws InterruptedException;
  }

  private Waiting() {}

  /** Throws with {@code advice} when the time is over. Servers may fail meanwhile. */
  static void untilDone(Duration timeout, String advice, Step step) throws InterruptedException {
    if (!isDoneWithin(timeout, step)) {
      throw EcsException.client("not done after %d s; %s", timeout.toSeconds(), advice);
    }
  }

  /** The same, but returns false when the time is over. It makes at least one attempt. */
  static boolean isDoneWithin(Duration timeout, Step step) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    String printed = "";
    do {
      Messages.Progress progress = attempt(step);
      if (!progress.text().equals(printed)) {
        printed = progress.text();
        if (!printed.isEmpty()) {
          System.out.println(Printable.line(printed));
        }
      }
      if (progress.done()) {
        return true;
      }
      Thread.sleep(PAUSE);
    } while (Instant.now().isBefore(deadline));
    return false;
  }

  private static Messages.Progress attempt(Step step) throws InterruptedException {
    try {
      return step.run();
    } catch (EcsException failure) {
      if (!failure.isOfTheService()) {
        throw failure;
      }
      return new Messages.Progress(false, Complaint.words(failure));
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.UNAVAILABLE
          && failure.kind() != OrdinalException.Kind.TIMED_OUT) {
        throw failure;
      }
      return new Messages.Progress(false, Complaint.words(failure));
    }
  }
}
