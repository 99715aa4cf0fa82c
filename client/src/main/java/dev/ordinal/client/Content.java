package dev.ordinal.client;

/**
 * What is stored under a key: bytes ({@link Value}), or a number with bounds ({@link Counter}). A
 * resource pool is stored as text, which {@link Row#pool} reads.
 */
public sealed interface Content permits Value, Counter {}
