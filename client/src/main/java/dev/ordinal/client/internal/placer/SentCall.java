package dev.ordinal.client.internal.placer;

import dev.ordinal.proto.store.v1.PlaceAnswer;
import org.jspecify.annotations.Nullable;

/** A call that a leader may know, until its last answer. Confined to the event loop. */
final class SentCall {
  final PlacementCall call;
  final long id;

  /** Its place in the order of arrival; null until it waits. */
  @Nullable Long turn;

  /** Whether the present stream lacks the call, or its latest needs. */
  boolean mustBeSent = true;

  boolean isWithdrawn;

  /** The placement that came too late. */
  @Nullable PlaceAnswer undo;

  SentCall(PlacementCall call, long id) {
    this.call = call;
    this.id = id;
  }
}
