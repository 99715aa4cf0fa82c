/** Fetches the output of tasks from their agents, for callers of a manager. */
@NullMarked
package dev.ordinal.manager.output;

import org.jspecify.annotations.NullMarked;
