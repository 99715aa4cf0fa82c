package dev.ordinal.engine.capacity;

import dev.ordinal.manager.capacity.PoolMachine;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a pool, with all that is known about it now.
 *
 * @param command null: none runs for it, and none has ended since the last plan
 */
public record Member(PoolMachine machine, Sighting seen, @Nullable Command command) {

  /**
   * What the cluster shows of a machine.
   *
   * @param instance the ID of its registered instance; null: it has none
   * @param isActive whether that is not draining
   * @param hasWork whether it has other tasks than daemons
   * @param hasData whether a service has data in its local volumes, even if it has no instance
   * @param hasQuarantine whether it or one of its GPUs has one, in any phase
   */
  public record Sighting(
      @Nullable String instance,
      boolean isActive,
      boolean isConnected,
      boolean hasTasks,
      boolean hasWork,
      boolean hasData,
      boolean hasQuarantine) {
    /** Returns that of a machine without a registered instance. */
    public static Sighting absent(boolean hasData) {
      return new Sighting(null, false, false, false, false, hasData, false);
    }

    /** Whether its deletion would lose something. */
    boolean isInUse() {
      return hasWork || hasData;
    }
  }

  /** The two commands of a pool. */
  public enum Action {
    CREATE,
    DELETE
  }

  /**
   * A run of a command.
   *
   * @param failure continues a sentence about the command; null: it runs, or has succeeded
   */
  public record Command(Action action, boolean isOver, @Nullable String failure) {}

  boolean isIn(PoolMachine.Phase phase) {
    return machine.phase() == phase;
  }

  boolean runsCommand() {
    return command != null && !command.isOver;
  }

  boolean runs(Action action) {
    return command != null && !command.isOver && command.action == action;
  }

  Optional<Command> ended(Action action) {
    return Optional.ofNullable(command).filter(each -> each.isOver && each.action == action);
  }

  Member with(PoolMachine other) {
    return new Member(other, seen, command);
  }
}
