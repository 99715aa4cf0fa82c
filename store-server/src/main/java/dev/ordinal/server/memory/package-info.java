/** Counts the memory that each connection holds, and keeps the sum within bounds. */
@NullMarked
package dev.ordinal.server.memory;

import org.jspecify.annotations.NullMarked;
