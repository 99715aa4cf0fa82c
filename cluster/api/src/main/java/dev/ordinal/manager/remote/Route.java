package dev.ordinal.manager.remote;

import dev.ordinal.terminal.StoreOptions;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Says whether a verb goes to the store or to a manager: a picocli mixin. */
final class Route extends StoreOptions implements LocalOptions {

  @Mixin private ManagerAccess manager = new ManagerAccess();

  /** Returns the managers, or nothing for the store. Options count before variables. */
  Optional<ManagerAccess> manager(boolean namesStore) {
    if (namesStore && manager.isGiven()) {
      throw new IllegalArgumentException(
          "give the options of the store or those of a manager, not both");
    }
    return Optional.of(manager)
        .filter(_ -> manager.isGiven() || (!namesStore && DefaultRoute.isManager()));
  }
}
