package dev.ordinal.client;

/** The outcome of one group of a transaction: accepted, a {@link Refusal}, or not judged. */
public sealed interface GroupOutcome
    permits GroupOutcome.Accepted, Refusal, GroupOutcome.NotJudged {
  /** Accepted, with the alternative of this index (from 0). */
  record Accepted(int alternative) implements GroupOutcome {}

  /** Not validated, because earlier groups had already determined the transaction's outcome. */
  record NotJudged() implements GroupOutcome {}

  /** Whether it is {@link Accepted}. */
  default boolean isAccepted() {
    return this instanceof Accepted;
  }
}
