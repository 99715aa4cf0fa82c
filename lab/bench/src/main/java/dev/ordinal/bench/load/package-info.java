/** The load generator: what is done to a system, and how long each operation took. */
@NullMarked
package dev.ordinal.bench.load;

import org.jspecify.annotations.NullMarked;
