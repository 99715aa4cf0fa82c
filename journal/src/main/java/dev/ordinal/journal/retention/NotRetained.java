package dev.ordinal.journal.retention;

import java.io.Serial;

/**
 * The requested order ID is below the floor, like a compacted revision in etcd. The server passes
 * this on to the client, which must use a newer order ID.
 */
public final class NotRetained extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  private final long wanted;
  private final long floor;
  private final long lastOrder;

  public NotRetained(long wanted, long floor, long lastOrder) {
    super(
        "order ID %d is no longer retained: %d to %d are; read one of those"
            .formatted(wanted, floor, lastOrder));
    this.wanted = wanted;
    this.floor = floor;
    this.lastOrder = lastOrder;
  }

  public long wanted() {
    return wanted;
  }

  /** The oldest order ID that can be read at, or resumed after. */
  public long floor() {
    return floor;
  }

  public long lastOrder() {
    return lastOrder;
  }
}
