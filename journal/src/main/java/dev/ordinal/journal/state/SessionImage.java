package dev.ordinal.journal.state;

import java.util.List;

/** A stored session and the sequences that have an outcome, ascending. Used for recovery. */
public record SessionImage(SessionHeader header, List<Long> recorded) {
  public SessionImage {
    recorded = List.copyOf(recorded);
  }
}
