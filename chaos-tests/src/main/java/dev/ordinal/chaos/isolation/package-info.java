/**
 * Greedy clients beside a light probe, in the simulator's world. Consensus, the leader's backlog
 * and the detector of stalls are the production code. Transactions have only a size and a cost.
 *
 * <p>A seed draws a {@code Scene}, {@code Store} plays it, and {@code Checks} judges it. All times
 * are virtual nanoseconds.
 */
@NullMarked
package dev.ordinal.chaos.isolation;

import org.jspecify.annotations.NullMarked;
