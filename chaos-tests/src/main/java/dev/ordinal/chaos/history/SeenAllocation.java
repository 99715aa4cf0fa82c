package dev.ordinal.chaos.history;

/** What a row holds of the pool with this key. */
public record SeenAllocation(String pool, SeenAmounts amounts) {}
