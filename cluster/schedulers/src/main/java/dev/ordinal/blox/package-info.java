/** Blox: runs the daemon of each environment on every instance. */
@NullMarked
package dev.ordinal.blox;

import org.jspecify.annotations.NullMarked;
