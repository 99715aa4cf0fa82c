package dev.ordinal.engine.capacity;

import dev.ordinal.manager.capacity.PoolMachine;
import org.jspecify.annotations.Nullable;

/**
 * The next step of one machine.
 *
 * @param after its new record; null: it is forgotten
 * @param deletes whether the command to delete it starts
 * @param words a sentence for people; null: the step is not worth one
 */
public record MachineStep(
    Member before, @Nullable PoolMachine after, boolean deletes, @Nullable String words) {

  static MachineStep to(Member before, @Nullable PoolMachine after, String what) {
    return new MachineStep(before, after, false, before.machine().name() + " " + what + ".");
  }

  static MachineStep silently(Member before, PoolMachine after) {
    return new MachineStep(before, after, false, null);
  }

  /** Whether the machine enters this phase. */
  public boolean enters(PoolMachine.Phase phase) {
    return after != null && after.phase() == phase && !before.isIn(phase);
  }

  /** Whether a new machine has come to nothing. */
  boolean isFailure() {
    return before.isIn(PoolMachine.Phase.BOOTING) && enters(PoolMachine.Phase.DELETING);
  }

  boolean isJoin() {
    return before.machine().instance() == null && enters(PoolMachine.Phase.READY);
  }
}
