package dev.ordinal.journal.pool;

/**
 * The first dimension that has {@code wanted - present} too little. {@code present} is negative if
 * it is overcommitted.
 */
public record Shortage(String dimension, long wanted, long present) {}
