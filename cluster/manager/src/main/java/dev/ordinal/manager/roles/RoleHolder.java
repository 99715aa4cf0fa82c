package dev.ordinal.manager.roles;

import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.TaskRoles;
import dev.ordinal.manager.catalog.Versioned;

/**
 * A task with its role, as a token names it.
 *
 * @param task its ID
 */
public record RoleHolder(String cluster, String task, String role) {
  public String identity() {
    return TaskIdentity.of(role, task);
  }

  /** Whether the task has not stopped, and has this role. A later task may have the same ID. */
  public boolean isAliveIn(Catalog seen) {
    return seen.task(cluster, task)
        .map(Versioned::value)
        .filter(found -> !found.progress().isStopped())
        .flatMap(found -> TaskRoles.of(seen, found))
        .filter(role::equals)
        .isPresent();
  }
}
