package dev.ordinal.simulation.world;

import java.time.Duration;

/**
 * What a caller wants of a read.
 *
 * @param ageMax how long ago something must have been acknowledged for the read to see it; 0: the
 *     read is linearizable
 * @param missingMax how many commands of that it may lack
 * @param deadline by when the replica must have found out what that is, in moments
 */
record Reading(long ticket, Duration ageMax, long missingMax, long deadline) {}
