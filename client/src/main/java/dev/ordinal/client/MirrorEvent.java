package dev.ordinal.client;

import java.util.List;
import java.util.Map;

/** An event that a {@link Mirror} delivers to its listeners, in order. */
public sealed interface MirrorEvent {
  /** The mirror right after the event. */
  Mirror.View view();

  /**
   * All rows were loaded: at the start, because the store no longer had the missed records, or
   * because it was restored. After a restore, {@code view.history()} differs from the previous one.
   */
  record Loaded(Mirror.View view) implements MirrorEvent {}

  /**
   * One transaction changed rows of the mirror, at {@code view.order()}.
   *
   * @param labels the transaction's labels, by which its author can recognise it
   */
  record Changed(Mirror.View view, Map<String, String> labels, List<Change> changes)
      implements MirrorEvent {
    public Changed {
      labels = Map.copyOf(labels);
      changes = List.copyOf(changes);
    }
  }
}
