package dev.ordinal.manager.catalog;

/**
 * A place for the records of another client of the store, such as a scheduler.
 *
 * @param name the records have the keys {@code ecs/NAME/...}, each with its own name
 */
public record Shelf<T>(String name, Class<T> type) {}
