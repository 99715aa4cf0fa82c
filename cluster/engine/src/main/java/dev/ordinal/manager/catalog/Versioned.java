package dev.ordinal.manager.catalog;

/** A value with its version, the order ID of its last change. */
public record Versioned<T>(T value, long version) {}
