/** Runs jobs to completion, in the order of a queue. */
@NullMarked
package dev.ordinal.batch;

import org.jspecify.annotations.NullMarked;
