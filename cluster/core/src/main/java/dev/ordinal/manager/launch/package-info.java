/** Starts tasks: chooses instances for them, and commits the choice. */
@NullMarked
package dev.ordinal.manager.launch;

import org.jspecify.annotations.NullMarked;
