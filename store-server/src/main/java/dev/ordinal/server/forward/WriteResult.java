package dev.ordinal.server.forward;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.server.error.RequestFailure;

/** The result of one attempt to write. */
sealed interface WriteResult {
  /** A replica that has applied {@code slot} shows what {@code outcome} reports. */
  record Decided(Outcome outcome, long slot) implements WriteResult {}

  /** There is no outcome. The reason tells whether the write may have entered the log. */
  record Failed(RequestFailure failure) implements WriteResult {}
}
