package dev.ordinal.client.internal.feed;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.proto.store.v1.SnapshotRequired;

/** A subscription cannot continue: it has a gap, or a message contradicts earlier ones. */
public final class StreamGapException extends Exception {
  private static final long serialVersionUID = 1L;

  private final OrdinalException reason;

  public StreamGapException(String message) {
    this(Errors.outOfRange(message, null));
  }

  private StreamGapException(OrdinalException reason) {
    super(reason.getMessage());
    this.reason = reason;
  }

  /** The store no longer retains the records after {@code after}. */
  public static StreamGapException trimmed(OrderId after, SnapshotRequired message) {
    RetainedRange retained =
        new RetainedRange(OrderId.of(message.getFloor()), OrderId.of(message.getCurrentOrder()));
    return new StreamGapException(
        Errors.outOfRange(
            "the records after order ID %s are no longer retained: those after %s to %s are"
                .formatted(after, retained.floor(), retained.current()),
            retained));
  }

  public static StreamGapException historyChanged(HistoryId known, HistoryId present) {
    return new StreamGapException(Errors.historyChanged(known, present, null));
  }

  /** The failure for the program. */
  OrdinalException reason() {
    return reason;
  }
}
