/**
 * Planted bugs: a simulator that cannot fail proves nothing, so each of these must be found, within
 * a budget of seeds. Some rarely do harm; for these, the invariants {@code ElectingQuorum} and
 * {@code ConfirmedReads} check the cause.
 *
 * <p>M1, M2 and so on number a list of bugs known from consensus systems; M23 to M28 are planted in
 * whole systems. Two are not planted. M20 is a rename that is not synced: simulated disks have no
 * file names, and {@code DataDirectory.sync} follows every rename. M30 is a restart that forgets
 * that it may not vote: the durable configuration names the disks that vote (M22).
 */
@NullMarked
package dev.ordinal.simulation.mutants;

import org.jspecify.annotations.NullMarked;
