/**
 * PURE. Where tasks fit. {@code Pools} is the placer's copy of the pools that calls have named, a
 * {@code Fleet} has the indexes of some machines, and {@code Fitting} searches them.
 */
@NullMarked
package dev.ordinal.placer.fit;

import org.jspecify.annotations.NullMarked;
