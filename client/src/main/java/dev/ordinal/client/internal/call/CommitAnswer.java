package dev.ordinal.client.internal.call;

import dev.ordinal.client.Outcome;
import org.jspecify.annotations.Nullable;

/** The answer to one attempt to commit a transaction. Each attempt sends a <em>copy</em>. */
public sealed interface CommitAnswer {
  /** The store returned an outcome. */
  record Final(Outcome outcome) implements CommitAnswer {}

  /** Nothing of this copy entered the log: another replica leads ({@code leader}), or none. */
  record NotLeader(String reason, @Nullable String leader, long retryAfterMillis)
      implements CommitAnswer {}

  /** Nothing of this copy entered the log; it can be sent again later. */
  record Overloaded(String reason, long retryAfterMillis) implements CommitAnswer {}

  /** This copy entered the log, but whether it will be decided is unknown. */
  record Undetermined() implements CommitAnswer {}

  /** The connection ended before an answer: the copy may have arrived or not. */
  record Lost(String reason) implements CommitAnswer {}

  /** The session has expired, or the store has forgotten this sequence. Nothing was done. */
  record SessionLost(String reason) implements CommitAnswer {}
}
