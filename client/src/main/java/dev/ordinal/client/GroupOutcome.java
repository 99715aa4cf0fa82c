package dev.ordinal.client;

/** The outcome of one group of a transaction. */
public sealed interface GroupOutcome {
  /** Accepted, with the alternative of this index (from 0). */
  record Accepted(int alternative) implements GroupOutcome {}

  /** Refused. */
  record Refused(Refusal refusal) implements GroupOutcome {}

  /** Not validated, because earlier groups had already determined the transaction's outcome. */
  record NotJudged() implements GroupOutcome {}

  default boolean isAccepted() {
    return this instanceof Accepted;
  }
}
