package dev.ordinal.manager.placement;

/**
 * Room on an instance that is held for tasks that cannot start yet. Other tasks cannot use it. When
 * the lease ends, the same transaction frees the room and deletes this record.
 */
public record Held(long lease, Amount room) {}
