package dev.ordinal.client;

import dev.ordinal.proto.store.v1.SnapshotRequired;
import org.jspecify.annotations.Nullable;

/** A subscription cannot continue: it has a gap, or a message contradicts earlier ones. */
final class StreamGapException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable RetainedRange retained;

  StreamGapException(String message) {
    super(message);
    this.retained = null;
  }

  private StreamGapException(String message, RetainedRange retained) {
    super(message);
    this.retained = retained;
  }

  /** The store no longer retains the records after {@code after}. */
  static StreamGapException trimmed(OrderId after, SnapshotRequired message) {
    RetainedRange retained =
        new RetainedRange(OrderId.of(message.getFloor()), OrderId.of(message.getCurrentOrder()));
    return new StreamGapException(
        "the records after order ID %s are no longer retained: those after %s to %s are"
            .formatted(after, retained.floor(), retained.current()),
        retained);
  }

  /** What is retained, if that is the reason. */
  @Nullable RetainedRange retained() {
    return retained;
  }
}
