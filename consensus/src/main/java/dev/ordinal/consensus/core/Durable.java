package dev.ordinal.consensus.core;

/**
 * The part of this replica's state that is known to be on disk.
 *
 * @param matched the durable log matches that of the leader of {@code accepted} through this slot
 * @param decided everything through this slot is durable and decided, so it never changes
 */
record Durable(Ballot promised, Ballot accepted, long matched, long decided) {}
