/**
 * Secrets and environment files of tasks. The store holds them encrypted, outside {@code ecs/}.
 * Managers have the key, and decrypt a secret only to send it to the agent of a task that names it
 * (docs/containers/task-definitions.md).
 */
@NullMarked
package dev.ordinal.manager.secrets;

import org.jspecify.annotations.NullMarked;
