package dev.ordinal.manager.remote;

/**
 * Marks a mixin whose options concern the caller's machine, such as its files. No manager takes
 * them.
 */
public interface LocalOptions {}
