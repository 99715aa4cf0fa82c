package dev.ordinal.client;

import dev.ordinal.proto.store.v1.SnapshotRequired;

/** A subscription cannot continue: it has a gap, or a message contradicts earlier ones. */
final class StreamGapException extends Exception {
  private static final long serialVersionUID = 1L;

  private final OrdinalException reason;

  StreamGapException(String message) {
    this(new OrdinalException(message, null));
  }

  private StreamGapException(OrdinalException reason) {
    super(reason.getMessage());
    this.reason = reason;
  }

  /** The store no longer retains the records after {@code after}. */
  static StreamGapException trimmed(OrderId after, SnapshotRequired message) {
    RetainedRange retained =
        new RetainedRange(OrderId.of(message.getFloor()), OrderId.of(message.getCurrentOrder()));
    return new StreamGapException(
        new OrdinalException(
            "the records after order ID %s are no longer retained: those after %s to %s are"
                .formatted(after, retained.floor(), retained.current()),
            retained));
  }

  static StreamGapException historyChanged(HistoryId known, HistoryId present) {
    return new StreamGapException(OrdinalException.historyChanged(known, present, null));
  }

  /** The failure for the program. */
  OrdinalException reason() {
    return reason;
  }
}
