package dev.ordinal.client;

/**
 * Identifies a transaction for {@link OrdinalClient#queryOutcome}.
 *
 * @param session the session of the client that committed it
 * @param sequence its sequence number in that session
 */
public record TransactionId(long session, long sequence) {}
