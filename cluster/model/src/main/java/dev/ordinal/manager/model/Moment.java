package dev.ordinal.manager.model;

/** A time, in milliseconds since 1970. Its JSON form depends on the API ({@code Times}). */
public record Moment(long millis) {}
