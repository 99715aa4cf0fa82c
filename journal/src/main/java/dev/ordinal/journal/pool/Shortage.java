package dev.ordinal.journal.pool;

/** The first dimension that has {@code wanted - present} too little. */
public record Shortage(String dimension, long wanted, long present) {}
