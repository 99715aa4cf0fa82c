package dev.ordinal.experiment.store;

import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.client.Transaction;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Applied;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;

/**
 * Evaluates transactions as a replica does, one in each slot, on state in memory. They are encoded
 * by the client's code and decoded by the journal's, as with a real store.
 */
public final class SoleStore {
  /** The identity of the store. */
  public static final long HISTORY = 1;

  private static final int SLOTS_BETWEEN_COLLECTIONS = 1 << 12;

  /**
   * The history to keep: what is written while a scheduler thinks, which is some minutes at most.
   */
  private static final Horizon.Limits LIMITS = new Horizon.Limits(1 << 15, 64L << 20);

  private final StateStore state =
      RowStateStore.inMemory(Head.initial(HISTORY, LIMITS).under(StoreSettings.NEWEST));
  private final StateMachine machine = StateMachine.open(state);

  /** An empty store. Its policy keeps little, so that the past goes in small generations. */
  public SoleStore() {
    RetentionPolicy policy = new RetentionPolicy(LIMITS.ordersMax(), 0, 0);
    Outcome _ = apply(new Command.Retain(new RetentionChange.SetPolicy(policy)));
  }

  /** Evaluates {@code transaction} now. */
  public Outcome commit(Transaction transaction) {
    byte[] command = CommandCodec.submit(UnsafeByteOperations.unsafeWrap(transaction.toBytes()));
    Outcome outcome = apply(CommandCodec.decode(command));
    if (machine.head().slot().slot() % SLOTS_BETWEEN_COLLECTIONS == 0) {
      collect();
    }
    return outcome;
  }

  private Outcome apply(Command command) {
    long slot = machine.head().slot().slot() + 1;
    // There is no log, so there is no hash either.
    Applied applied = machine.apply(slot, Digest.START, List.of(command));
    state.write(applied.changes());
    return applied.outcomes().getFirst();
  }

  /** Deletes old history, as days of virtual time would not fit into memory. */
  private void collect() {
    long horizon = machine.head().horizon().order();
    Outcome _ = apply(new Command.Retain(new RetentionChange.MoveFloor(horizon)));
    boolean _ = state.collect(horizon);
    long _ = state.flush();
  }

  /** The last order ID; 0 before the first. */
  public long lastOrder() {
    return machine.head().order().order();
  }

  /**
   * The current value of a counter.
   *
   * @throws IllegalArgumentException if there is none under {@code key}
   */
  public long counter(String key) {
    Version version = state.latest(Key.of(key));
    if (version != null && version.state() instanceof KeyState.Counter counter) {
      return counter.value();
    }
    throw new IllegalArgumentException("the store has no counter " + key);
  }
}
