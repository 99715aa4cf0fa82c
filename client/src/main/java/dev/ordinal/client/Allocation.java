package dev.ordinal.client;

/** What a row holds of a pool, until the row is deleted or allocates again. */
public record Allocation(Key pool, Amounts amounts) {}
