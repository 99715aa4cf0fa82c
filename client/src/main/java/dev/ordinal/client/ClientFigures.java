package dev.ordinal.client;

/**
 * The counters of a client since it was created, for reports and tests.
 *
 * @param transactionsSent transactions sent, including retries
 * @param framesSent frames of the stream, or unary calls, that carried them
 * @param repeats retries among them
 * @param connectionsMade commit streams opened or, with unary calls, changes of replica
 */
public record ClientFigures(
    long transactionsSent, long framesSent, long repeats, long connectionsMade) {}
