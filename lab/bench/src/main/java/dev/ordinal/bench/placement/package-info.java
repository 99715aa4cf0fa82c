/** Schedulers that compete for the nodes of a trace. They are the same for every store. */
@NullMarked
package dev.ordinal.bench.placement;

import org.jspecify.annotations.NullMarked;
