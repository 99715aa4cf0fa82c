/**
 * PURE. Whose turn it is. {@code Planner} tries the calls in their order, {@code Lines} wakes them
 * when what they lack has changed, and {@code Reservations} decides what they claim meanwhile.
 */
@NullMarked
package dev.ordinal.placer.queue;

import org.jspecify.annotations.NullMarked;
