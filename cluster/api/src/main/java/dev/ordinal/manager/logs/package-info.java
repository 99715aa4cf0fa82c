/** Reads the output of tasks through a manager. */
@NullMarked
package dev.ordinal.manager.logs;

import org.jspecify.annotations.NullMarked;
