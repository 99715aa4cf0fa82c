package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.RequestAnswer;

/** Who waits for answers, and gets none once the process has ended that was asked. */
public interface Asker {
  /** The command of {@code ticket} took effect in {@code slot}. */
  default void acknowledge(long ticket, long slot) {
    throw new IllegalStateException("proposed nothing, with ticket " + ticket);
  }

  /** The read of {@code ticket} was shown the state of disk {@code number} at {@code slot}. */
  default void show(long ticket, int number, long slot) {
    throw new IllegalStateException("did not want to read, with ticket " + ticket);
  }

  /** The last word on {@code ticket}, other than the two above. */
  default void answer(long ticket, RequestAnswer verdict) {}
}
