package dev.ordinal.simulation.world;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;

/**
 * What the log is kept for: a state machine on every disk, and clients who use it. The simulator
 * only knows that equal logs must make equal states, and that in calm everybody has to be served.
 */
public interface Application {
  /** A log that is kept for its own sake. */
  Application NONE = _ -> new State() {};

  /** The state machine on disk {@code number}, which is new: nothing was applied on it. */
  State newState(int number);

  /** The run begins. Clients come in through {@code gateway}, from now on until it ends. */
  default void start(Gateway gateway) {}

  /** Asked in calm: whether all clients have got what they came for and want nothing more. */
  default boolean isContent() {
    return true;
  }

  /** The moments that a disk needs for entries of this size, beyond its sync. */
  default long writeTime(long bytes) {
    return 0;
  }

  /** The size of a message for a member that catches up, in place of {@code usual}. */
  default long catchUpBytesMax(long usual) {
    return usual;
  }

  /** What a {@link State} was at some slot; only the application knows what is in it. */
  interface Snapshot {}

  /** One state machine; by default one that remembers nothing. */
  interface State {
    /** A slot with these proposals of this process was decided. */
    default void decided(List<Long> tickets) {}

    /** Begins to work on the next slot, and returns the moments until {@link #apply}. */
    default long begin(LoggedEntry logged) {
      return 0;
    }

    /**
     * Applies the next slot; {@code tickets} names those who proposed its commands here, if this
     * process did. Answers a digest of the state, equal wherever the same slots were applied.
     */
    default long apply(LoggedEntry logged, List<Long> tickets) {
      return 0;
    }

    /** What was applied so far survives a crash from now on. */
    default void flush() {}

    /**
     * The process ended. Answers the slot at which the state stands now: that of the last flush, or
     * a later one that was applied.
     */
    default long crash(long flushedSlot) {
      return flushedSlot;
    }

    /** What was applied so far, all of which is flushed. */
    default Snapshot checkpoint() {
      return new Snapshot() {};
    }

    /** Gives way to {@code snapshot}, which another state machine made; no process runs. */
    default void install(Snapshot snapshot) {}

    /** The state is damaged, or gone: nothing was applied; no process runs. */
    default void lose() {}
  }
}
