package dev.ordinal.chaos.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A call of the placer, and the last that its client has heard of it. */
public record PlacerCall(SeenRequest request, Ending ending) {
  /** How a call has ended. */
  public sealed interface Ending {}

  /** {@code rows}: by the key of each row, its pools and names. */
  public record Placed(long order, Map<String, List<String>> rows) implements Ending {
    public Placed {
      rows = Collections.unmodifiableMap(new TreeMap<>(rows));
    }
  }

  /** Any other certain answer, also that to a withdrawal. */
  public record Unplaced(String status) implements Ending {}

  /** It may have been placed. */
  public record InDoubt() implements Ending {}
}
