package dev.ordinal.client.internal.call;

import dev.ordinal.client.Outcome;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether, where and when a transaction is sent again after an answer without an outcome.
 *
 * <p>A retry reuses the transaction's session and sequence number, and the store answers a
 * duplicate with the outcome of the first copy. Only that makes a retry safe. So a transaction that
 * has no session, or has lost it, is retried only if no copy can have entered the log.
 */
public final class RetryPolicy {
  private RetryPolicy() {}

  /** What happens to the transaction. */
  public enum Action {
    RESEND,
    /** Its session is lost, so it gets a sequence number in a new one. */
    RESEND_IN_NEW_SESSION,
    /** A retry could apply it twice, so its outcome is {@link Outcome.Unknown}. */
    GIVE_UP
  }

  /**
   * The reaction to one answer.
   *
   * @param failOver whether to leave the replica that was asked
   * @param leader the replica to fail over to; null for the next one
   * @param pauseMillisMin the delay that the store asked for; the client's backoff may be longer
   * @param reason reported to the caller if the transaction ends without an outcome
   */
  public record Decision(
      Action action,
      boolean failOver,
      @Nullable String leader,
      long pauseMillisMin,
      String reason) {}

  /** Whether the copy that got {@code answer} may be in the log. */
  public static boolean mayBeInLog(CommitAnswer answer) {
    return answer instanceof CommitAnswer.Undetermined || answer instanceof CommitAnswer.Lost;
  }

  /**
   * Decides on {@code answer}, which must not be {@link CommitAnswer.Final}.
   *
   * @param from the address of the replica that was asked
   * @param mayHaveHappened whether any copy of the transaction may be in the log, this one included
   */
  public static Decision decide(
      CommitAnswer answer, String from, boolean usesSession, boolean mayHaveHappened) {
    Action action = usesSession || !mayHaveHappened ? Action.RESEND : Action.GIVE_UP;
    return switch (answer) {
      case CommitAnswer.NotLeader(String reason, String leader, long pauseMillis) ->
          leader == null || leader.equals(from)
              ? new Decision(action, true, null, pauseMillis, reason)
              : new Decision(action, true, leader, 0, reason);
      case CommitAnswer.Overloaded(String reason, long pauseMillis) ->
          new Decision(action, false, null, pauseMillis, reason);
      case CommitAnswer.Undetermined() ->
          new Decision(action, false, null, 0, "its leader was lost before it was decided");
      case CommitAnswer.Lost(String reason) -> new Decision(action, true, null, 0, reason);
      case CommitAnswer.SessionLost(String reason) ->
          new Decision(withoutSession(mayHaveHappened), false, null, 0, reason);
      case CommitAnswer.Final _ ->
          throw new IllegalArgumentException("an outcome is not retried: " + answer);
    };
  }

  /** What happens to a transaction whose session is lost. */
  public static Action withoutSession(boolean mayHaveHappened) {
    return mayHaveHappened ? Action.GIVE_UP : Action.RESEND_IN_NEW_SESSION;
  }

  /** Returns a new backoff with the bounds that all retries of the client share. */
  public static Backoff backoff(Host host) {
    return new Backoff(Duration.ofMillis(10), Duration.ofMillis(500), host.random());
  }
}
