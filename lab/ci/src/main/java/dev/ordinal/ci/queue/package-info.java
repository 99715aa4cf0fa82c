/** Runs test classes and scripts, several at a time. */
@NullMarked
package dev.ordinal.ci.queue;

import org.jspecify.annotations.NullMarked;
