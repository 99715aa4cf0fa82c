package dev.ordinal.manager.catalog;

/**
 * The tasks that room is held for.
 *
 * @param cluster its name
 * @param group of the tasks
 * @param shelf with their scheduler's record of them
 * @param record the record's name; a decision based on an older version of it is refused
 */
public record ReservationOwner(String cluster, String group, Shelf<?> shelf, String record) {}
