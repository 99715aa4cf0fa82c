/**
 * {@code bench faults}: how long a store's writes and subscribers pause under faults that last, and
 * beside greedy neighbours. The faults come from the kernel, so they are the same for every store.
 */
@NullMarked
package dev.ordinal.bench.faults;

import org.jspecify.annotations.NullMarked;
