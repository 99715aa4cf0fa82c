package dev.ordinal.simulation.world;

import dev.ordinal.consensus.driver.Applier;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The slots that the state machine applies again after a start. The process may end in the middle.
 */
final class Replay implements Applier {
  private final Applier state;
  private final BooleanSupplier endsNow;
  private boolean ended;

  Replay(Applier state, BooleanSupplier endsNow) {
    this.state = state;
    this.endsNow = endsNow;
  }

  boolean hasEnded() {
    return ended;
  }

  @Override
  public LogPoint applied() {
    return state.applied();
  }

  @Override
  public long reached() {
    return state.reached();
  }

  @Override
  public void apply(LoggedEntry logged, List<Long> tickets) {
    ended = ended || endsNow.getAsBoolean();
    if (!ended) {
      state.apply(logged, tickets);
    }
  }
}
