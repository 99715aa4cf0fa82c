/**
 * PURE. The life of work that runs to its end: why an attempt has ended, what that costs, and when
 * a machine counts as lost. docs/containers/tasks.md states these rules for users.
 */
@Internal
@NullMarked
package dev.ordinal.manager.attempt;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
