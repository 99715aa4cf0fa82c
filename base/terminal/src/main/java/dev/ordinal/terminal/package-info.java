/** Argument parsing and error reporting for every program of {@code ./ordinal}. */
@NullMarked
package dev.ordinal.terminal;

import org.jspecify.annotations.NullMarked;
