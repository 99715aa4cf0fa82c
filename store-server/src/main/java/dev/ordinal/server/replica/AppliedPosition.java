package dev.ordinal.server.replica;

import dev.ordinal.journal.state.Head;

/** The applied position of this replica, which is what reads can see. */
public final class AppliedPosition {
  private final Watermark orders;
  private final Watermark slots;

  AppliedPosition(Head head) {
    orders = new Watermark(head.order().order());
    slots = new Watermark(head.slot().slot());
  }

  /** The last order ID that readers can see. */
  public long order() {
    return orders.value();
  }

  /** The applied order ID, to wait for. */
  public Watermark orders() {
    return orders;
  }

  /**
   * The applied slot, to wait for. When it reaches a slot, {@link #order} includes that slot's
   * commits.
   */
  public Watermark slots() {
    return slots;
  }

  void applied(long slot, long order) {
    orders.grow(order);
    slots.grow(slot);
  }
}
