package dev.ordinal.consensus.driver;

/**
 * The counters of a driver since it started.
 *
 * @param turns steps of the core
 * @param events events handled in those steps
 * @param turnNanos time spent in those steps, including sends but not writes or applies
 * @param messagesDropped messages of peers that found the inbox full
 * @param requestsRefused requests of clients that found the inbox full
 */
public record DriverFigures(
    long turns, long events, long turnNanos, long messagesDropped, long requestsRefused) {}
