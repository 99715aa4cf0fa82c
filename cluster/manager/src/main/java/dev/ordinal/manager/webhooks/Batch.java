package dev.ordinal.manager.webhooks;

import java.util.List;

/**
 * The events of some whole transactions.
 *
 * @param through all events through this order ID are included or were sent before
 * @param events JSON objects; may be empty
 */
public record Batch(long through, List<String> events) implements EventTail.Step {
  public Batch {
    events = List.copyOf(events);
  }

  /** The events as a JSON array. */
  String body() {
    return "[" + String.join(",\n", events) + "]";
  }
}
