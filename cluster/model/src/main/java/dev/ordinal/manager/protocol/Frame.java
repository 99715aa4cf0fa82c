package dev.ordinal.manager.protocol;

/** The envelope of each message, in both directions. */
public record Frame<T>(String type, T message) {}
