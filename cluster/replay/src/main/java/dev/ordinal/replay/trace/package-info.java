/** The instances and tasks to replay. Times are milliseconds from the start. PURE. */
@NullMarked
package dev.ordinal.replay.trace;

import org.jspecify.annotations.NullMarked;
